"""Answers one question with Twilio's own library. Reads JSON from the first argument."""

import json
import sys
from typing import Any
from xml.etree import ElementTree

from twilio.http import HttpClient
from twilio.http.response import Response
from twilio.request_validator import RequestValidator
from twilio.rest import Client


class Recorder(HttpClient):
    """Keeps the request instead of sending it."""

    def __init__(self) -> None:
        self.is_async = False
        self.seen: dict[str, Any] = {}

    def request(self, method: str, uri: str, **more: Any) -> Response:  # type: ignore[override]
        form = {name: str(value) for name, value in more["data"].items()}
        kind = more["headers"]["Content-Type"]
        self.seen = {"url": uri, "form": form, "login": more["auth"], "type": kind}
        return Response(201, '{"sid": "SM1"}')


def answer(asked: dict[str, Any]) -> Any:
    if "sign" in asked:
        return RequestValidator(asked["token"]).compute_signature(asked["sign"], asked["form"])
    if "twiml" in asked:
        return [[verb.tag, verb.text, len(verb)] for verb in ElementTree.fromstring(asked["twiml"])]
    recorder = Recorder()
    client = Client(asked["account"], asked["token"], http_client=recorder)
    getattr(client, asked["create"]).create(**asked["arguments"])
    return recorder.seen


print(json.dumps(answer(json.loads(sys.argv[1]))))
