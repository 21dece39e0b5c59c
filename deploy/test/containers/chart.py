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

    def check(self) -> None:
        start_control_plane(self.lab.work)
        self.kubelet.start()
        self.install()
        password = base64.b64decode(api("secrets/db-admin")["data"]["password"]).decode()
        writer = Writer(password, ssl.create_default_context(cafile=self.ca) if self.ca else None)
        writer.call(HOSTS[0], "/cache/put?key=cached&val=kept")
        writer.start()
        self.roll()
        assert writer.call(HOSTS[0], "/cache/get?key=cached") == "kept"
        passed("a rolling update replaced all pods, at new addresses; the cache survived")
        self.lose("db-0", volume=False)
        self.lose("db-1", volume=True)
        self.grow()
        self.shrink()
        self.back_up()
        writer.done.set()
        writer.join()
        redis = ["redis-cli", "--user", "admin", "--pass", password, *(["--tls", "--cacert", self.ca] * bool(self.ca))]
        for host in HOSTS[:3]:
            assert run(*redis, "-h", host, "mget", *writer.acknowledged).split() == writer.acknowledged
        self.admin("level", "raise")
        self.admin("check")
        passed(f"all {len(writer.acknowledged)} acknowledged writes are there, and the replicas are identical")

    def admin(self, *words: str) -> str:
        return self.kubelet.pods["db-0"].container.exec("raftwood", "admin", *words)

    def members(self) -> dict[str, list[str]]:
        return {node["name"]: node["votes"] for node in json.loads(self.admin("nodes", "list", "-o", "json"))}

    def helm(self, *arguments: object) -> None:
        run("helm", *arguments)
        run("kubectl", "rollout", "status", "statefulset/db", "--timeout=10m")

    def upgrade(self, values: str) -> None:
        self.helm("upgrade", "db", CHART, "--reuse-values", "--set", values)

    def create_certificates(self) -> None:
        pki = self.lab.work / "pki"
        (launcher,) = self.lab.work.glob("root/opt/raftwood/raftwood-*/raftwood")
        nodes = {host.split(".")[0]: host for host in HOSTS}
        run(launcher, "cluster", "new", "--out", pki, "--nodes", ",".join(map("=".join, nodes.items())))
        files = [f"--from-file={pod}.{end}={pki}/nodes/{pod}/node.{end}" for pod in nodes for end in ("crt", "key")]
        run("kubectl", "create", "secret", "generic", "db-tls", f"--from-file={self.ca}", *files)

    def install(self) -> None:
        # Both only save CPU time.
        values = ["--set", "settings.auth.iterations=1000,settings.node.warm-up=0s"]
        if self.ca:
            self.create_certificates()
            values += ["--set", "tls.secret=db-tls"]
        run("helm", "lint", "--strict", CHART, *values)
        rendered = run("helm", "template", "db", CHART, *values)
        run("kubectl", "apply", "--dry-run=server", "--validate=strict", "-f", "-", stdin=rendered)
        self.helm("install", "db", CHART, *values)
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
        assert attempt("helm", "upgrade", "db", CHART, "--reuse-values", "--set", "replicas=3").returncode != 0
        assert any("db-3 is not drained" in log.read_text() for log in self.lab.work.glob("db-membership-*.log"))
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
