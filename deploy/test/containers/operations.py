"""The procedures of docs/operations/kubernetes.md: an upgrade, repairs, and a tool that only renders."""

import json
import os
import signal
from pathlib import Path

from chart import CHART, HOSTS, INSECURE, THRIFT, Release, await_rollout, password
from kubernetes import api
from runtime import Lab, attempt, passed, run, until

UPGRADE = ("upgrade", "db", CHART, "--reuse-values")
WRONG_IMAGE = "--set=image.repository=raftwod"
FORMER = "1.3.0"
NEW_SETTINGS = {
    "redis.work-max": "1GiB",
    "cluster.level-raise-delay": "never",
    "history.retention": "1h",
    "history.max-bytes": "1GiB",
    "storage.read-threads": "8",
}


def level(release: Release, *words: str) -> int:
    return json.loads(release.admin("level", *words, "-o", "json"))["level"]


def upgrade(lab: Lab) -> None:
    dist = Path(os.environ["RAFTWOOD_FORMER_DIST"])
    # Under another name, because the new image has the same version until it is released.
    lab.load(dist / f"raftwood-{FORMER}-image-{os.uname().machine}.tar", "former")
    release = Release(lab, tls=False)
    pods = release.kubelet.pods
    release.helm("install", "db", dist / f"raftwood-{FORMER}.tgz", THRIFT, "--set=image.repository=former")
    writer = release.start_writer()
    former_level = level(release, "raise")
    passed(f"the chart and the image of {FORMER} take writes at level {former_level}")

    old = dict(pods)
    release.kubelet.held.add("db-2")
    settings = [f"--set=settings.{key}={value}" for key, value in NEW_SETTINGS.items()]
    run("helm", *UPGRADE, *settings, "--set=image.repository=raftwood")
    until("db-2 is replaced", lambda: pods.get("db-2", old["db-2"]) is not old["db-2"])
    until("db-2 is ready", pods["db-2"].ready)
    old["db-0"].container.stop(signal.SIGKILL)
    old["db-0"].start()
    until("db-0 is ready", old["db-0"].ready)
    assert pods["db-0"].spec["image"] == f"former:{FORMER}"
    passed(f"midway, a pod of {FORMER} was killed, and started with the new ConfigMap")

    written = len(writer.acknowledged)
    release.kubelet.held.clear()
    await_rollout()
    assert all(lab.images[pods[name].spec["image"]] is lab.image for name in old)
    assert len(writer.acknowledged) > written
    assert level(release) == former_level
    release.verify(writer)
    newest = int(pods["db-0"].container.exec("raftwood", "version", "--feature-level"))
    assert level(release) == newest
    configured = {each["key"]: each["value"] for each in json.loads(writer.call(HOSTS[0], "/admin/config"))["settings"]}
    assert NEW_SETTINGS.items() <= configured.items(), configured
    passed(f"the new settings apply, and the level stayed {former_level} until it was raised to {newest}")
    release.connect()


def repair(lab: Lab) -> None:
    release = Release(lab, tls=False)
    assert attempt("helm", "install", "db", CHART, THRIFT, INSECURE, WRONG_IMAGE, "--timeout=10s").returncode != 0
    assert not api("pods/db-0")
    release.helm("upgrade", "db", CHART, THRIFT, INSECURE)
    assert release.redis(HOSTS[0], "--pass", password("db-app"), "set", "kept", 1) == ["OK"]
    passed("helm upgrade repaired an installation with a wrong image name; a password alone logs in")

    before = api("pods/db-2")["metadata"]["uid"]
    release.refused("did you mean 'log.format'", *UPGRADE, "--set=settings.log.fromat=json")
    assert "cannot change" in attempt("helm", *UPGRADE, "--set=nameOverride=other").stderr
    run("kubectl", "delete", "statefulset", "db", "--cascade=orphan")
    release.upgrade("storage.size=50Gi")
    assert api("pods/db-2")["metadata"]["uid"] == before
    passed("a misspelled setting and another name were refused, and storage.size grew; no pod was replaced")
    recover(release)


def replace_pods(release: Release) -> None:
    pods = release.kubelet.pods
    old = {name: pods.get(name) for name in ("db-0", "db-1", "db-2")}
    run("kubectl", "delete", "pod", "-l", "app.kubernetes.io/name=raftwood,app.kubernetes.io/instance=db")
    until("the pods are replaced", lambda: all(pods.get(name, pod) is not pod for name, pod in old.items()))


def recover(release: Release) -> None:
    pods = release.kubelet.pods
    lost = ("db-1", "db-2")
    for name in lost:
        pods[name].container.stop(signal.SIGKILL)
    run("helm", *UPGRADE, "--set=maintenance=true", "--no-hooks")
    run("kubectl", "delete", "pvc", "data-db-1", "data-db-2")
    replace_pods(release)
    release.admin("unsafe-recover", "--config", "/etc/raftwood/raftwood.yaml", "--confirm", "lose db-1 db-2")
    run("helm", *UPGRADE, "--set=maintenance=false")
    assert release.hook_said("the upgrade goes on")
    replace_pods(release)
    until("db-0 is ready", pods["db-0"].ready)
    run("helm", *UPGRADE)
    run("kubectl", "delete", "pod", *lost)
    await_rollout()
    release.admin("nodes", "spread", "--wait")
    assert [{"meta", "data-0"} <= set(votes) for votes in release.members().values()] == [True] * 3
    assert release.redis(HOSTS[2], "--pass", password("db-app"), "get", "kept") == ["1"]
    passed("two of three volumes were lost; the cluster went on from the third, and has three voters again")


def synchronize(*values: str) -> bool:
    """As Argo CD: renders without the cluster, runs the hook, and applies the rest if that succeeds."""
    objects = run("helm", "template", "db", CHART, THRIFT, INSECURE, "--set=replicas=1", *values).split("\n---\n")
    (hook,) = (text for text in objects if "helm.sh/hook:" in text)
    objects.remove(hook)
    run("kubectl", "replace", "--force", "-f", "-", stdin=hook)
    conditions = ("kubectl", "get", "job/db-prepare", "-o", "jsonpath={.status.conditions[*].type}")
    until("the hook has ended", lambda: run(*conditions))
    if "Fail" in run(*conditions):
        return False
    run("kubectl", "apply", "-f", "-", stdin="\n---\n".join(objects))
    await_rollout()
    return True


def sync(lab: Lab) -> None:
    release = Release(lab, tls=False)
    assert synchronize()
    before = api("pods/db-0")["metadata"]["uid"]
    assert not synchronize() and release.hook_said("would overwrite the password")
    assert synchronize("--set=auth.secret=db-admin,auth.app.secret=db-app")
    assert api("pods/db-0")["metadata"]["uid"] == before
    assert release.redis(HOSTS[0], "--pass", password("db-app"), "set", "a", 1) == ["OK"]
    passed("the hook passed the first sync and a later one, and refused one that would have lost the passwords")
