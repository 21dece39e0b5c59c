"""Kubernetes' own control plane, and a stand-in for scheduler and kubelet that runs its pods in the lab."""

import base64
import json
import os
import re
import secrets
import shutil
import ssl
import subprocess
import threading
import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from runtime import GATEWAY, Container, Lab, attempt, run, until

Json = dict[str, Any]
SERVER = "https://127.0.0.1:6443"
TOKEN = secrets.token_hex()
# As a kubelet's probes, it verifies no certificate.
UNVERIFIED = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
UNVERIFIED.check_hostname = False
UNVERIFIED.verify_mode = ssl.CERT_NONE


def start_control_plane(work: Path) -> None:
    (work / "tokens").write_text(f"{TOKEN},admin,admin,system:masters\n")
    run("openssl", "genrsa", "-out", work / "accounts.key", 2048)
    os.environ.update(KUBECONFIG=f"{work}/kubeconfig", KUBECACHEDIR=f"{work}/cache")
    run("kubectl", "config", "set-cluster", "lab", "--server", SERVER, "--insecure-skip-tls-verify")
    run("kubectl", "config", "set-credentials", "lab", "--token", TOKEN)
    run("kubectl", "config", "set-context", "lab", "--cluster=lab", "--user=lab")
    run("kubectl", "config", "use-context", "lab")

    def start(command: str) -> None:
        with (work / f"{command.split()[0]}.log").open("w") as log:
            subprocess.Popen(command.split(), cwd=work, stdout=log, stderr=log)

    start("etcd --data-dir etcd")
    # The watch cache needs a newer etcd than conda-forge has.
    start(f"""kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certificates --token-auth-file tokens
        --bind-address 127.0.0.1 --advertise-address {GATEWAY} --service-cluster-ip-range 10.59.0.0/24
        --service-account-issuer lab --service-account-key-file accounts.key
        --service-account-signing-key-file accounts.key --watch-cache=false""")
    until("the API server is ready", lambda: attempt("kubectl", "get", "--raw", "/readyz").returncode == 0)
    start("""kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --secure-port 0
        --controllers statefulset,job,serviceaccount,garbagecollector,pvc-protection""")
    run("kubectl", "label", "namespace", "default", "pod-security.kubernetes.io/enforce=restricted")


def api(path: str, patch: Json | None = None) -> Json:
    """Reads or patches an object; empty if it does not exist."""
    headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/merge-patch+json"}
    request = urllib.request.Request(f"{SERVER}/api/v1/namespaces/default/{path}", headers=headers)
    if patch:
        request.method, request.data = "PATCH", json.dumps(patch).encode()
    try:
        return json.load(urllib.request.urlopen(request, context=UNVERIFIED))
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return {}
        raise


def size(quantity: str) -> int:
    return int(quantity[:-2]) << {"Mi": 20, "Gi": 30}[quantity[-2:]]


def data_of(kind: str, reference: Json) -> dict[str, str]:
    found = api(f"{kind}/{reference['name']}")
    assert found or reference.get("optional"), f"a pod needs {kind}/{reference['name']}"
    return found.get("data", {})


def field(pod: Json, source: Json) -> str:
    """What the downward API gives, where a label or an annotation that the pod lacks is empty."""
    path, _, subscript = source["fieldRef"]["fieldPath"].partition("['")
    section, name = path.split(".")
    return pod[section].get(name, {}).get(subscript.removesuffix("']"), "") if subscript else pod[section][name]


def files(volume: Json, pod: Json) -> dict[str, bytes]:
    if "configMap" in volume:
        return {name: text.encode() for name, text in data_of("configmaps", volume["configMap"]).items()}
    if "downwardAPI" in volume:
        (item,) = volume["downwardAPI"]["items"]
        return {item["path"]: field(pod, item).encode()}
    found = {}
    for source in volume["projected"]["sources"]:
        if data := data_of("secrets", source["secret"]):
            for item in source["secret"].get("items") or [{"key": key, "path": key} for key in data]:
                found[item["path"]] = base64.b64decode(data[item["key"]])
    return found


class Pod:
    """Every pod gets a new address. A container that exits is not restarted, so no crash goes unnoticed."""

    def __init__(self, lab: Lab, pod: Json) -> None:
        self.name, self.uid, spec = pod["metadata"]["name"], pod["metadata"]["uid"], pod["spec"]
        (self.spec,) = spec["containers"]
        self.lab, self.manifest = lab, pod
        self.is_job = spec["restartPolicy"] == "Never"
        self.reported: Json = {}
        self.volumes = {volume["name"]: self.volume(volume) for volume in spec["volumes"]}
        name = self.name if self.is_job else f"{spec['hostname']}.{spec['subdomain']}.default.svc.cluster.local"
        self.container = self.container_of(self.spec, name)
        self.start()

    def container_of(self, spec: Json, host: str) -> Container:
        env: dict[str, str] = {}
        for variable in spec["env"]:
            if "valueFrom" in variable:
                env[variable["name"]] = field(self.manifest, variable["valueFrom"])
            else:
                env[variable["name"]] = re.sub(r"\$\((\w+)\)", lambda found: env[found[1]], variable["value"])
        mounts = {mount["mountPath"]: self.volumes[mount["name"]] for mount in spec["volumeMounts"]}
        return Container(self.lab, host, env, mounts, size(spec["resources"]["limits"]["memory"]), spec["image"])

    def volume(self, volume: Json) -> Path:
        if "persistentVolumeClaim" in volume:
            name = volume["persistentVolumeClaim"]["claimName"]
            claim = api(f"persistentvolumeclaims/{name}")
            return self.lab.volume(f"{name}-{claim['metadata']['uid']}" if claim else name)
        limit = size(volume["emptyDir"]["sizeLimit"]) if "emptyDir" in volume else 0
        return self.lab.volume(f"{self.uid}/{volume['name']}", limit)

    def start(self) -> None:
        """Starts the container, with what its ConfigMaps and Secrets hold now."""
        for volume in self.manifest["spec"]["volumes"]:
            if source := volume.get("projected") or volume.get("configMap") or volume.get("downwardAPI"):
                directory = self.volumes[volume["name"]]
                for name, content in files(volume, self.manifest).items():
                    (directory / name).write_bytes(content)
                    (directory / name).chmod(source["defaultMode"])
                    shutil.chown(directory / name, group=directory.stat().st_gid)
        for spec in self.manifest["spec"].get("initContainers", []) if self.is_job else []:
            init = self.container_of(spec, f"{self.name}-{spec['name']}")
            init.start(spec.get("args"), spec.get("command"))
            assert init.process.wait() == 0, init.log.read_text()
        self.container.start(self.spec.get("args"), self.spec.get("command"))

    def probe(self, kind: str) -> bool:
        if kind not in self.spec:
            return True
        get = self.spec[kind]["httpGet"]
        (port,) = (port["containerPort"] for port in self.spec["ports"] if port["name"] == get["port"])
        url = f"{get['scheme']}://{self.container.address}:{port}{get['path']}"
        try:
            with urllib.request.urlopen(url, timeout=self.spec[kind]["timeoutSeconds"], context=UNVERIFIED):
                return True
        except OSError:
            return False

    def ready(self) -> bool:
        return not self.is_job and all(map(self.probe, ("startupProbe", "livenessProbe", "readinessProbe")))

    def report(self) -> None:
        status: Json = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(self.ready())}]}
        code = self.container.process.poll()
        if self.is_job and code is not None:
            status["phase"] = "Failed" if code else "Succeeded"
            status["containerStatuses"] = [{"name": self.spec["name"], "state": {"terminated": {"exitCode": code}}}]
        if status != self.reported:
            api(f"pods/{self.name}/status", {"status": status})
            self.reported = status


class Kubelet(threading.Thread):
    def __init__(self, lab: Lab) -> None:
        super().__init__(daemon=True)
        self.lab = lab
        self.pods: dict[str, Pod] = {}
        # Pods whose state is not reported, so that a rolling update waits for them.
        self.held: set[str] = set()

    def run(self) -> None:
        while True:
            wanted = {pod["metadata"]["uid"]: pod for pod in api("pods")["items"]}
            gone = [pod for pod in self.pods.values() if pod.uid not in wanted]
            with ThreadPoolExecutor() as pool:
                list(pool.map(self.remove, gone))
            if gone:
                # Stopping takes long, so the list is out of date.
                continue
            for pod in wanted.values():
                name = pod["metadata"]["name"]
                # A pod whose image cannot be pulled stays pending.
                if name not in self.pods and pod["spec"]["containers"][0]["image"] in self.lab.images:
                    self.pods[name] = Pod(self.lab, pod)
                if name in self.pods and name not in self.held:
                    self.pods[name].report()
            time.sleep(1)

    def remove(self, pod: Pod) -> None:
        pod.container.stop(seconds=pod.manifest["spec"]["terminationGracePeriodSeconds"])
        run("ip", "netns", "delete", pod.container.address)
        del self.pods[pod.name]
