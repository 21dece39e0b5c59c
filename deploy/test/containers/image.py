"""The image without settings, and as the compose file configures it."""

import json
import signal

from runtime import REPO, Container, Lab, attempt, passed, run, until


def await_healthy(container: Container) -> None:
    url = f"http://{container.address}:8082/readyz"
    until(f"{url} is ok", lambda: attempt("curl", "-sm5", url).stdout == "ok\n")
    container.exec(*container.config["Healthcheck"]["Test"][1:])


def stop_cleanly(container: Container) -> None:
    assert container.stop() == 143
    assert "ServerMain: stopped" in container.log.read_text()


def single(lab: Lab) -> None:
    (path,) = lab.image.config["Volumes"]
    # A new Docker volume gets the owner of this directory.
    assert (lab.image.root / path[1:]).stat().st_uid == 900
    mounts = {path: lab.volume("single"), "/dev/shm": lab.volume("shm", 64 << 20)}
    node = Container(lab, "single", {}, mounts, 4 << 30)
    node.start()
    await_healthy(node)
    password = node.exec("cat", "admin.password")
    assert "clients must log in" in node.log.read_text() and password not in node.log.read_text()
    assert "NOAUTH" in run("redis-cli", "-h", "single", "get", "a")
    assert " 401 " in run("curl", "-si", "http://single:8082/get?key=a")
    assert run("redis-cli", "-h", "single", "--user", "admin", "--pass", password, "set", "a", "1") == "OK"
    assert node.exec("raftwood", "kv", "get", "a", "--user", "admin", "--password-file", "admin.password") == "1"
    passed("without settings: one node, protected by a generated password")
    assert "768MiB" in run("curl", "-fsu", f"admin:{password}", "http://single:8082/admin/config")
    assert "-Xms1024m -Xmx1408m" in run("pgrep", "-aP", node.process.pid)
    stop_cleanly(node)
    passed("a limit of 4 GiB gives 1 GiB of heap and 768 MiB of block cache; SIGTERM stops it cleanly")


def compose(lab: Lab) -> None:
    config = run("docker-compose", "-f", REPO / "deploy/compose/compose.yaml", "config", "--format", "json")
    nodes = []
    for name, service in json.loads(config)["services"].items():
        mounts = {volume["target"]: lab.volume(volume["source"]) for volume in service["volumes"]}
        mounts["/dev/shm"] = lab.volume(f"shm-{name}", int(service["shm_size"]))
        env = {key: value for key, value in service["environment"].items() if value is not None}
        nodes.append(Container(lab, name, env, mounts, int(service["mem_limit"])))
        nodes[-1].start()
    for node in nodes:
        await_healthy(node)
    assert run("redis-cli", "-h", "n1", "set", "before", "1") == "OK"
    assert run("curl", "-fs", "http://n2:8082/get?key=before") == "1"
    run("curl", "-fs", "http://n2:8082/cache/put?key=a&val=1")
    assert "<html" in run("curl", "-fsL", "http://n3:8082/console")
    passed("compose accepts its file; the three nodes serve redis-cli, curl, the cache and the console")
    nodes[0].stop(signal.SIGKILL)
    until("n2 takes writes", lambda: run("redis-cli", "-h", "n2", "set", "after", "2") == "OK")
    nodes[0].start()
    await_healthy(nodes[0])
    assert run("redis-cli", "-h", "n1", "mget", "before", "after").split() == ["1", "2"]
    nodes[0].exec("raftwood", "admin", "check")
    for node in nodes:
        stop_cleanly(node)
    passed("they survive SIGKILL of n1, and the replicas are identical")
