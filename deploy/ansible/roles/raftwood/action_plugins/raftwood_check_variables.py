"""Fails with the name of each variable that does not fit its entry in the argument spec `options`.

Unlike validate_argument_spec, it also checks the hosts outside the play, which a later play may change, and whose ports
are in every node's configuration. It connects to no host, and shows no value, which may be a secret.
"""

import runpy
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from yaml import YAMLError  # type: ignore[import]

EXPECTED = {"bool": "true or false", "int": "an integer", "float": "a number", "list": "a list", "dict": "a dictionary"}
NUMBERS = {"int": int, "float": float}
# The plugins of a role cannot import each other, and Ansible has no public way to call a filter.
TYPES = runpy.run_path(str(Path(__file__).parents[1] / "filter_plugins/raftwood_types.py"))


def expected(option):
    if "choices" in option:
        return "one of " + ", ".join(option["choices"])
    if "minimum" in option:
        return f"an integer of at least {option['minimum']}"
    return EXPECTED.get(option["type"])


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        hosts = {host: task_vars["hostvars"][host] for host in task_vars["groups"]["raftwood"]}
        hosts[task_vars["inventory_hostname"]] = task_vars
        errors = []
        for name, option in self._task.args["options"].items():
            if expected(option):
                wrong = [host for host, its in hosts.items() if name in its and not self.fits(its, name, option)]
                if wrong:
                    errors.append(f"{name} must be {expected(option)} ({', '.join(wrong)}).")
        return {"failed": True, "msg": " ".join([*errors, "Nothing was changed."])} if errors else {"changed": False}

    def fits(self, variables: Mapping[str, Any], name: str, option: dict[str, Any]) -> bool:
        try:
            # Before 2.19, hostvars gives back a template that it cannot resolve.
            value = self._templar.copy_with_new_env(available_variables=variables).template(variables[name])
        except (AnsibleError, TypeError):
            # It needs a fact or a secret that this playbook may do without. A task that uses it fails by itself.
            return True
        if value is None:
            return "minimum" not in option
        if "choices" in option:
            return value in option["choices"]
        if option.get("elements") == "dict":
            return isinstance(value, list) and all(isinstance(element, dict) for element in value)
        try:
            if option["type"] in NUMBERS:
                number = NUMBERS[option["type"]](str(value))
                return number >= option.get("minimum", number)
            TYPES["to_" + option["type"]](value)
        except (TypeError, ValueError, YAMLError):
            return False
        return True
