"""Runs an unpacked image with bubblewrap, on hosts that are network namespaces. Expects namespaces of its own."""

import itertools
import json
import os
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

REPO = Path(__file__).resolve().parents[3]
GATEWAY = "10.58.0.1"
PATIENCE_SECONDS = 300


def attempt(*command: object, stdin: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run([str(word) for word in command], input=stdin, capture_output=True, text=True)


def run(*command: object, stdin: str = "") -> str:
    done = attempt(*command, stdin=stdin)
    assert done.returncode == 0, f"{done.args} exited with {done.returncode}: {done.stdout}{done.stderr}"
    return done.stdout.strip()


def until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting until {what}"
        time.sleep(1)


def passed(what: str) -> None:
    print(time.strftime("%T"), "ok:", what, flush=True)


class Image:
    def __init__(self, archive: Path, directory: Path) -> None:
        self.root = directory / "root"
        self.root.mkdir(parents=True)
        run("tar", "-xf", archive, "-C", directory)
        (manifest,) = json.loads((directory / "manifest.json").read_text())
        self.config = json.loads((directory / manifest["Config"]).read_text())["config"]
        # No layer deletes a file, so tar is enough.
        for layer in manifest["Layers"]:
            run("tar", "--numeric-owner", "-xf", directory / layer, "-C", self.root)


class Lab:
    """The images, a bridge, and a hosts file that stands for DNS."""

    def __init__(self, work: Path, archive: Path) -> None:
        self.work = work
        self.names = {"localhost": "127.0.0.1"}
        self.numbers = itertools.count(2)
        self.images: dict[str, Image] = {}
        self.image = self.load(archive)
        run("mount", "-t", "tmpfs", "tmpfs", "/run")
        run("ip", "-batch", "-", stdin=f"""
            link set lo up
            link add lab address 02:00:00:00:00:01 up type bridge
            address add {GATEWAY}/24 dev lab
        """)
        (work / "hosts").write_text("127.0.0.1 localhost\n")
        (work / "resolv.conf").write_text("nameserver 127.0.0.1\n")
        for name in ("hosts", "resolv.conf"):
            run("mount", "--bind", work / name, f"/etc/{name}")

    def load(self, archive: Path, repository: str = "raftwood") -> Image:
        """Makes raftwood-VERSION-image-*.tar available as REPOSITORY:VERSION."""
        version = archive.name.removeprefix("raftwood-").split("-image-")[0]
        image = self.images[f"{repository}:{version}"] = Image(archive, self.work / "images" / repository / version)
        return image

    def host(self, name: str) -> str:
        """Makes a network namespace with an address that was never used, which is also its name."""
        number = next(self.numbers)
        address = self.names[name] = f"10.58.0.{number}"
        run("ip", "netns", "add", address)
        run(*f"ip link add v{number} master lab up type veth peer eth0 netns {address}".split())
        run("ip", "-n", address, "-batch", "-", stdin=f"""
            link set lo up
            link set eth0 up
            address add {address}/24 dev eth0
        """)
        # Without truncation, so that no reader finds it empty.
        with (self.work / "hosts").open("r+") as hosts:
            hosts.write("".join(f"{ip:15} {known}\n" for known, ip in self.names.items()))
        return address

    def volume(self, name: str, tmpfs_bytes: int = 0) -> Path:
        path = self.work / "volumes" / name
        path.mkdir(parents=True, exist_ok=True)
        if tmpfs_bytes:
            run("mount", "-t", "tmpfs", "-o", f"size={tmpfs_bytes},noexec", "tmpfs", path)
        run("chown", self.image.config["User"], path)
        return path


class Container:
    """A process of the image: PID 1, the image's user, no capabilities, and nothing writable but its mounts."""

    def __init__(
        self, lab: Lab, name: str, env: dict[str, str], mounts: dict[str, Path], memory: int = 0, tag: str = ""
    ) -> None:
        image = lab.images[tag] if tag else lab.image
        self.config = image.config
        self.address = lab.host(name)
        self.log = lab.work / f"{name.split('.')[0]}.log"
        # The limit is shown as cgroup v2 would show it, but not enforced.
        cgroup = lab.volume(f"cgroup-{self.address}")
        (cgroup / "memory.max").write_text(f"{memory or 'max'}\n")
        root = image.root
        self.prefix: list[object] = [
            "nsenter", f"--net=/run/netns/{self.address}", "bwrap", "--unshare-pid", "--as-pid-1", "--clearenv",
            "--unshare-uts", "--hostname", name.split(".")[0], "--cap-add", "ALL",
            "--ro-bind", root, "/", "--proc", "/proc", "--dev", "/dev", "--chdir", self.config["WorkingDir"],
        ]
        for file in ("etc/hosts", "etc/resolv.conf"):
            (root / file).touch()
            self.prefix += ["--ro-bind", f"/{file}", f"/{file}"]
        for path, source in (mounts | {"/sys/fs/cgroup": cgroup}).items():
            (root / path[1:]).mkdir(parents=True, exist_ok=True)
            self.prefix += ["--bind", source, path]
        inherited = {key: value for key, value in os.environ.items() if key == "JAVA_TOOL_OPTIONS"}
        for key, value in (dict(pair.split("=", 1) for pair in self.config["Env"]) | inherited | env).items():
            self.prefix += ["--setenv", key, value]
        user, group = self.config["User"].split(":")
        self.prefix += ["setpriv", f"--reuid={user}", f"--regid={group}", "--clear-groups", "--bounding-set=-all"]

    def start(self, arguments: list[str] | None = None, entrypoint: list[str] | None = None) -> None:
        arguments = arguments or ([] if entrypoint else self.config["Cmd"])
        command = [*self.prefix, *(entrypoint or self.config["Entrypoint"]), *arguments]
        with self.log.open("a") as log:
            self.process = subprocess.Popen(list(map(str, command)), stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def exec(self, *command: object) -> str:
        return run(*self.prefix, *command)

    def stop(self, by: signal.Signals = signal.SIGTERM, seconds: int = 45) -> int:
        if self.process.poll() is None:
            for child in attempt("pgrep", "-P", self.process.pid).stdout.split():
                os.kill(int(child), by)
        return self.process.wait(seconds)
