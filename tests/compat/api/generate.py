#!/usr/bin/env python3
"""Writes the released public API, with what this checkout adds, as Rust code that compiles only while that API is unchanged.

`surface` runs it on this checkout. To pin a release:

    tests/compat/api/surface --pin

Every lifetime is written as 'static, and a type parameter as one type that meets its bounds. A type that a caller cannot
name is `_`.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]

FEATURES = {"k::collect::connect": "live", "k::collect::live": "live", "k::triage": "tui"}
# Methods that need a feature which their type does not.
METHODS = {"<k::Snapshot>::from_context": "live"}
PRELUDE = {"Box", "Option", "Result", "String", "Vec", "Clone", "Copy", "Default", "Eq", "Ord", "PartialEq", "PartialOrd"}
PRELUDE |= {"Send", "Sync", "Fn", "FnMut", "FnOnce", "Iterator"}
# Where rustdoc's path of definition is private.
REEXPORTED = {
    "core::hash::Hash": "std::hash::Hash",
    "core::ops::range::Range": "std::ops::Range",
    "core::ops::range::RangeInclusive": "std::ops::RangeInclusive",
    "core::str::traits::FromStr": "std::str::FromStr",
    "std::io::error::Error": "std::io::Error",
    "std::io::error::Result": "std::io::Result",
    "std::ffi::os_str::OsString": "std::ffi::OsString",
    "alloc::collections::btree::map::BTreeMap": "std::collections::BTreeMap",
    "alloc::collections::btree::set::BTreeSet": "std::collections::BTreeSet",
    "bytes::bytes::Bytes": "bytes::Bytes",
    "jiff::civil::date::Date": "jiff::civil::Date",
    "jiff::timestamp::Timestamp": "jiff::Timestamp",
    "serde_core::ser::Serialize": "serde::Serialize",
    "serde_json::error::Error": "serde_json::Error",
    "serde_json::value::Value": "serde_json::Value",
    "compact_str::CompactString": "compact_str::CompactString",
}
TRAITS = {"Clone", "Copy", "Debug", "Default", "Display", "Eq", "Error", "FromStr", "Hash", "Ord", "PartialEq"}
TRAITS |= {"PartialOrd", "Send", "Serialize", "Sync"}


def is_open(item: Json) -> bool:
    """Whether a caller must expect more fields or variants."""
    return "non_exhaustive" in item["attrs"]


def kind_of(item: Json) -> str:
    return str(next(iter(item["inner"])))


class Api:
    def __init__(self, document: Json) -> None:
        self.index: dict[str, Json] = document["index"]
        self.defined: dict[str, Json] = document["paths"]
        self.paths: dict[int, list[str]] = {}
        for path, item in self.walk("k", self.item(document["root"])):
            self.paths.setdefault(item["id"], []).append(path)
        for paths in self.paths.values():
            paths.sort(key=lambda path: (feature_of(path) is not None, len(path), path))

    def item(self, key: int) -> Json:
        return self.index[str(key)]

    def walk(self, path: str, module: Json) -> Iterator[tuple[str, Json]]:
        for item in map(self.item, module["inner"]["module"]["items"]):
            name = item["name"]
            if use := item["inner"].get("use"):
                name, item = use["name"], self.item(use["id"])
                if use["is_glob"]:
                    yield from self.walk(path, item)
                    continue
            yield f"{path}::{name}", item
            if kind_of(item) == "module":
                yield from self.walk(f"{path}::{name}", item)

    def name(self, key: int) -> str | None:
        if key in self.paths:
            return self.paths[key][0]
        parts = self.defined.get(str(key), {"path": ["?"]})["path"]
        is_std = parts[0] in ("core", "alloc", "std")
        if is_std and parts[-1] in PRELUDE and parts[1] not in ("io", "fmt"):
            return str(parts[-1])
        return REEXPORTED.get("::".join(parts), "::".join(["std", *parts[1:]]) if is_std else None)

    def path(self, path: Json, scope: dict[str, str]) -> str:
        name, args = self.name(path["id"]), path["args"]
        if name is None or not args:
            return name or "_"
        if call := args.get("parenthesized"):
            return name + self.signature(call["inputs"], call["output"], scope)
        angle = args["angle_bracketed"]
        parts = [self.type(arg["type"], scope) if "type" in arg else "'static" for arg in angle["args"]]
        parts += [f"{c['name']} = {self.type(c['binding']['equality']['type'], scope)}" for c in angle["constraints"]]
        return f"{name}<{', '.join(parts)}>" if parts else name

    def signature(self, inputs: list[Json], output: Json | None, scope: dict[str, str]) -> str:
        """Of a callback: its references hold for every lifetime."""
        result = f" -> {self.type(output, scope)}" if output else ""
        return f"({', '.join(self.type(it, scope) for it in inputs)}){result}".replace("'static", "'_").replace("&'_ ", "&")

    def type(self, of: Json, scope: dict[str, str]) -> str:
        ((kind, it),) = of.items()
        match kind:
            case "primitive":
                return str(it)
            case "generic":
                return scope.get(it, "_")
            case "resolved_path":
                return self.path(it, scope)
            case "borrowed_ref":
                inner = self.type(it["type"], scope)
                return f"&'static {'mut ' * it['is_mutable']}{f'({inner})' if ' + ' in inner and inner.startswith('dyn') else inner}"
            case "slice":
                return f"[{self.type(it, scope)}]"
            case "array":
                return f"[{self.type(it['type'], scope)}; {it['len'] if it['len'].isdigit() else '_'}]"
            case "tuple":
                return f"({', '.join(self.type(part, scope) for part in it)}{',' * (len(it) == 1)})"
            case "dyn_trait":
                traits = [self.path(bound["trait"], scope) for bound in it["traits"]]
                return "_" if "_" in traits else "dyn " + " + ".join(traits)
            case "impl_trait" if "argument" in scope:
                return self.example(it, scope)
            case _:
                return "_"

    def example(self, bounds: list[Json], scope: dict[str, str]) -> str:
        """A type that meets the bounds."""
        for trait in (bound["trait_bound"]["trait"] for bound in bounds if "trait_bound" in bound):
            name, args = trait["path"].rpartition("::")[2], trait["args"] or {}
            angle = args.get("angle_bracketed", {})
            if call := args.get("parenthesized"):
                return "fn" + self.signature(call["inputs"], call["output"], scope)
            if name in ("IntoIterator", "Iterator"):
                item = self.type(angle["constraints"][0]["binding"]["equality"]["type"], scope)
                return f"std::vec::IntoIter<{item}>"
            if name == "Into":
                return self.type(angle["args"][0]["type"], scope)
            if name == "AsRef":
                return "String"
            if name in ("Read", "Write"):
                return "std::fs::File"
            if trait["id"] in self.paths:
                return "super::traits::Own"
        return "u8"

    def scope(self, generics: Json, outer: dict[str, str]) -> dict[str, str]:
        scope = dict(outer)
        for param in generics["params"]:
            if "type" in param["kind"]:
                scope[param["name"]] = self.example(param["kind"]["type"]["bounds"], scope)
        return scope

    def function(self, path: str, function: Json, outer: dict[str, str]) -> str:
        scope = self.scope(function["generics"], outer)
        inputs = ", ".join(self.type(it, {**scope, "argument": ""}) for _, it in function["sig"]["inputs"])
        output = function["sig"]["output"]
        result = "_" if function["header"]["is_async"] else output and self.type(output, scope)
        return f"let _: fn({inputs}){f' -> {result}' if result else ''} = {path};"

    def constructor(self, path: str, shape: Json | str, scope: dict[str, str], may_grow: bool = False) -> Iterator[str]:
        """Of a struct or a variant: it takes every field, so that another field is an error."""
        if isinstance(shape, str):
            yield f"let _: {scope['Self']} = {path};"
            return
        named = shape.get("plain") or shape.get("struct")
        keys = named["fields"] if named else shape["tuple"]
        fields = {self.item(key)["name"]: self.type(self.item(key)["inner"]["struct_field"], scope) for key in keys if key}
        if may_grow or None in keys or (named and named["has_stripped_fields"]):
            for name, of in fields.items():
                yield f"let _ = |it: {scope['Self']}| {{ let _: &{of} = &it.{name}; }};"
            return
        names = ", ".join(fields)
        make = f"|{names}| {path} {{ {names} }}" if named else path
        yield f"let _: fn({', '.join(fields.values())}) -> {scope['Self']} = {make};"

    def data_type(self, path: str, kind: str, it: Json, may_grow: bool) -> Iterator[str]:
        scope = self.scope(it["generics"], {})
        args = [scope.get(param["name"], "'static") for param in it["generics"]["params"]]
        scope["Self"] = own = f"{path}<{', '.join(args)}>" if args else path
        if kind == "struct":
            yield from self.constructor(path, it["kind"], scope, may_grow)
        else:
            variants = {f"{path}::{v['name']}": v["inner"]["variant"]["kind"] for v in map(self.item, it["variants"])}
            patterns = " | ".join(f"{name} {{ .. }}" for name in variants)
            yield f"let _ = |it: {own}| match it {{ {patterns} => {{}}{' _ => {}' * may_grow} }};"
            for name, shape in variants.items():
                if shape != "plain":
                    yield from self.constructor(name, shape, scope)
        traits = set()
        for block in (self.item(key)["inner"]["impl"] for key in it["impls"]):
            if block["trait"] is None:
                for member in map(self.item, block["items"]):
                    yield from self.value(f"<{own}>::{member['name']}", member, self.scope(block["generics"], scope))
            elif not (block["blanket_impl"] or block["is_negative"]) and block["trait"]["path"] in TRAITS:
                traits.add(self.name(block["trait"]["id"]) or "Sized")
        if traits:
            yield f"{{ fn has<T: {' + '.join(sorted(traits))}>() {{}} has::<{own}>(); }}"

    def value(self, path: str, item: Json, scope: dict[str, str]) -> Iterator[str]:
        ((kind, it),) = item["inner"].items()
        if kind == "function":
            feature = f'#[cfg(feature = "{METHODS[path]}")] ' if path in METHODS else ""
            yield feature + self.function(path, it, scope)
        elif kind in ("constant", "static", "assoc_const"):
            yield f"let _: &{self.type(it['type'], scope)} = &{path};"
        elif kind in ("struct", "enum"):
            yield from self.data_type(path, kind, it, is_open(item))

    def lines(self) -> Iterator[str]:
        modules: dict[str, list[str]] = {}
        for key, paths in sorted(self.paths.items(), key=lambda entry: entry[1]):
            for path in paths:
                checks = list(self.value(path, self.item(key), {})) if path == paths[0] else []
                is_module = kind_of(self.item(key)) == "module"
                module = path if is_module else path.rpartition("::")[0]
                modules.setdefault(module, []).extend(checks or [f"use {path} as _;"])
        for module, checks in sorted(modules.items()):
            yield ""
            if feature := feature_of(module):
                yield f'#[cfg(feature = "{feature}")]'
            yield f"fn {module.removeprefix('k::').replace('::', '_')}() {{"
            yield from (f"    {check}" for check in checks)
            yield "}"


def feature_of(path: str) -> str | None:
    return next((name for module, name in FEATURES.items() if f"{path}::".startswith(f"{module}::")), None)


def merged(pin: str, new: str) -> str:
    """The pin with the checks that it lacks, each at the end of the function for its module."""
    start = pin.index("\nfn ")
    functions: dict[str, dict[str, None]] = {}
    for function in f"{pin[start:]}{new}".strip().split("\n\n"):
        head, _, body = function.partition("() {\n")
        functions.setdefault(head, {}).update(dict.fromkeys(body.removesuffix("}").splitlines(keepends=True)))
    return pin[:start] + "".join(f"\n{head}() {{\n{''.join(checks)}}}\n" for head, checks in functions.items())


def main() -> None:
    pin, api = (Path(file).read_text("utf-8") for file in sys.argv[1:])
    print(merged(pin, "\n".join(Api(json.loads(api)).lines())), end="")


if __name__ == "__main__":
    main()
