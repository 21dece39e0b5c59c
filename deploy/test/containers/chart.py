"""The life of a Helm release, while a client writes."""

import base64
import json
import shutil
import signal
import ssl
import threading
import urllib.request

from kubernetes import Kubelet, api, start_control_plane
from runtime import REPO, Lab, attempt, passed, run, until

CHART = REPO / "deploy/helm/raftwood"
HOSTS = [f"db-{number}.db-nodes.default.svc.cluster.local" for number in range(4)]
WRITES_MAX = 20_000
# Both only save CPU time.
THRIFT = "--set=settings.auth.iterations=1000,settings.node.warm-up=0s"
INSECURE = "--set=settings.insecure=true"


def password(secret: str) -> str:
    return base64.b64decode(api(f"secrets/{secret}")["data"]["password"]).decode()


def await_rollout() -> None:
    run("kubectl", "rollout", "status", "statefulset/db", "--timeout=10m")


class Writer(threading.Thread):
    """Writes new keys through the first three nodes in turn, and remembers those that were acknowledged."""

    def __init__(self, password: str, tls: ssl.SSLContext | None) -> None:
        super().__init__(daemon=True)
        self.headers = {"Authorization": "Basic " + base64.b64encode(f"admin:{password}".encode()).decode()}
        self.tls = tls
        self.acknowledged: list[str] = []
        self.done = threading.Event()

    def call(self, host: str, path: str) -> str:
        url = f"https://{host}:8443{path}" if self.tls else f"http://{host}:8082{path}"
        request = urllib.request.Request(url, headers=self.headers)
        with urllib.request.urlopen(request, timeout=15, context=self.tls) as response:
            return response.read().decode()

    def run(self) -> None:
        for number in range(WRITES_MAX):
            if self.done.wait(0.3):
                return
            try:
                self.call(HOSTS[number % 3], f"/put?key={number}&val={number}")
                self.acknowledged.append(str(number))
            except OSError:
                continue


class Release:
    def __init__(self, lab: Lab, tls: bool) -> None:
        self.lab = lab
        self.ca = lab.work / "pki/client/ca.crt" if tls else None
        self.kubelet = Kubelet(lab)
        start_control_plane(lab.work)
        self.kubelet.start()

    def check(self) -> None:
        self.install()
        self.connect()
        writer = self.start_writer()
        writer.call(HOSTS[0], "/cache/put?key=cached&val=kept")
        self.roll()
        assert writer.call(HOSTS[0], "/cache/get?key=cached") == "kept"
        passed("a rolling update replaced all pods, at new addresses; the cache survived")
        self.lose("db-0", volume=False)
        self.lose("db-1", volume=True)
        self.grow()
        self.shrink()
        self.back_up()
        self.verify(writer)

    def start_writer(self) -> Writer:
        writer = Writer(password("db-admin"), ssl.create_default_context(cafile=self.ca) if self.ca else None)
        writer.start()
        until("a write is acknowledged", lambda: writer.acknowledged)
        return writer

    def verify(self, writer: Writer) -> None:
        writer.done.set()
        writer.join()
        login = ["--user", "admin", "--pass", password("db-admin")]
        for host in HOSTS[:3]:
            assert self.redis(host, *login, "mget", *writer.acknowledged) == writer.acknowledged
        self.admin("level", "raise")
        self.admin("check")
        passed(f"all {len(writer.acknowledged)} acknowledged writes are there, and the replicas are identical")

    def redis(self, host: str, *words: object) -> list[str]:
        tls = ["--tls", "--cacert", self.ca] if self.ca else []
        return attempt("redis-cli", "-h", host, *tls, *words).stdout.split()

    def connect(self) -> None:
        def master(host: str) -> list[str]:
            return self.redis(host, "-p", 26379, "sentinel", "get-master-addr-by-name", "mymaster")

        until("the Sentinels agree", lambda: [master(host) for host in HOSTS[:3]] in [[[h, "6379"]] * 3 for h in HOSTS])
        (line,) = (line for line in run("helm", "get", "notes", "db").splitlines() if "redis-cli" in line)
        assert run("bash", "-c", f"{line} -h {master(HOSTS[0])[0]} set greeting hello") == "OK"
        passed("all Sentinels name one master, and the line of the notes writes to it")

    def refused(self, reason: str, *arguments: object) -> None:
        assert attempt("helm", *arguments).returncode != 0
        assert self.hook_said(reason)

    def hook_said(self, text: str) -> bool:
        return any(text in log.read_text() for log in self.lab.work.glob("db-prepare-*.log"))

    def admin(self, *words: str) -> str:
        return self.kubelet.pods["db-0"].container.exec("raftwood", "admin", *words)

    def members(self) -> dict[str, list[str]]:
        return {node["name"]: node["votes"] for node in json.loads(self.admin("nodes", "list", "-o", "json"))}

    def helm(self, *arguments: object) -> None:
        run("helm", *arguments)
        await_rollout()

    def upgrade(self, values: str) -> None:
        self.helm("upgrade", "db", CHART, "--reuse-values", "--set", values)

    def create_certificates(self) -> None:
        pki = self.lab.work / "pki"
        (launcher,) = self.lab.image.root.glob("opt/raftwood/raftwood-*/raftwood")
        nodes = {host.split(".")[0]: host for host in HOSTS}
        run(launcher, "cluster", "new", "--out", pki, "--nodes", ",".join(map("=".join, nodes.items())))
        files = [f"--from-file={pod}.{end}={pki}/nodes/{pod}/node.{end}" for pod in nodes for end in ("crt", "key")]
        run("kubectl", "create", "secret", "generic", "db-tls", f"--from-file={self.ca}", *files)

    def install(self) -> None:
        assert "settings.insecure=true" in attempt("helm", "install", "db", CHART, THRIFT).stderr
        values = [THRIFT, "--set=tls.secret=db-tls" if self.ca else INSECURE]
        if self.ca:
            self.create_certificates()
        run("helm", "lint", "--strict", CHART, *values)
        rendered = run("helm", "template", "db", CHART, *values)
        run("kubectl", "apply", "--dry-run=server", "--validate=strict", "-f", "-", stdin=rendered)
        self.helm("install", "db", CHART, *values)
        # An upgrade that omits the choice keeps a cluster without TLS, and does not take TLS from one that has it.
        omitted = attempt("helm", "upgrade", "db", CHART, THRIFT, "--dry-run=server")
        assert (omitted.returncode != 0) == bool(self.ca), omitted.stderr
        passed("helm lint --strict; the API server accepts the chart; three pods are ready")

    def roll(self) -> None:
        before = dict(self.kubelet.pods)
        self.upgrade("settings.log.slow-requests=5s,backup.claim=backups")
        for name, old in before.items():
            assert old.container.process.returncode == 143
            assert self.kubelet.pods[name].container.address != old.container.address

    def lose(self, name: str, volume: bool) -> None:
        old = self.kubelet.pods[name]
        # As a host that loses power, it closes no connection.
        run("ip", "-n", old.container.address, "link", "set", "eth0", "down")
        old.container.stop(signal.SIGKILL)
        if volume:
            shutil.rmtree(old.volumes["data"])
        run("kubectl", "delete", "pod", name, "--wait=false")
        until(f"{name} is replaced", lambda: self.kubelet.pods.get(name, old) is not old)
        until(f"{name} is ready", self.kubelet.pods[name].ready)
        passed(f"{name} vanished and came back at a new address, with {'an empty' if volume else 'its'} volume")

    def grow(self) -> None:
        first = self.kubelet.pods["db-0"]
        self.upgrade("replicas=4")
        assert self.kubelet.pods["db-0"] is first
        self.admin("groups", "place", "data-0", "db-0", "db-1", "db-3", "--wait")
        assert "data-0" in self.members()["db-3"]
        passed("a fourth replica joined and took data; the others were not restarted")

    def shrink(self) -> None:
        assert "helm upgrade" in attempt("kubectl", "scale", "statefulset/db", "--replicas=3").stderr
        self.refused("db-3 is not drained", "upgrade", "db", CHART, "--reuse-values", "--set", "replicas=3")
        assert run("kubectl", "get", "statefulset/db", "-o", "jsonpath={.spec.replicas}") == "4"
        run("kubectl", "scale", "statefulset/db", "--replicas=0", "--dry-run=server")
        self.admin("nodes", "drain", "db-3", "--wait")
        self.upgrade("replicas=3")
        assert "db-3" not in self.members()
        passed("fewer replicas were refused, by kubectl scale and by helm, until db-3 was drained")

    def back_up(self) -> None:
        run("kubectl", "create", "job", "backup", "--from=cronjob/db-backup")
        run("kubectl", "wait", "job/backup", "--for=condition=complete", "--timeout=5m")
        (file,) = self.lab.volume("backups").glob("*.backup")
        passed(f"the backup job wrote {file.name}")
