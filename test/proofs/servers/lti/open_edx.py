"""
A platform around Open edX's LTI 1.3 library, which builds and checks every LTI message here. This file only adds what
the rest of Open edX would: web routes, two people and a course. Run with a port and Lyceum's address.
"""
import html
import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

import django
from django.conf import settings

settings.configure(PLATFORM_NAME="Open edX", SECRET_KEY="proof", FEATURES={})
django.setup()

from Cryptodome.PublicKey import RSA
from lti_consumer.data import Lti1p3LaunchData
from lti_consumer.lti_1p3.consumer import LtiAdvantageConsumer
from lti_consumer.utils import get_data_from_cache

port, tool = sys.argv[1:]
base = f"http://localhost:{port}"
key = RSA.generate(2048).export_key("PEM")
people = {"instructor": "Edda Marsh", "student": "Sam Okoro"}
state = {"items": [], "scores": []}


def consumer():
    launch_url = f"{tool}/lti/launch"
    platform = LtiAdvantageConsumer(
        base, f"{tool}/lti/login", launch_url, "lyceum", "1", key, "key-1", [launch_url], tool_keyset_url=f"{tool}/lti/jwks"
    )
    platform.enable_deep_linking(launch_url, f"{base}/deep-links")
    platform.enable_ags(f"{base}/line-items", f"{base}/line-items/1")
    return platform


def unit(query):
    launch = Lti1p3LaunchData(
        user_id=query["role"],
        user_role=query["role"],
        config_id="1",
        resource_link_id="unit-1",
        message_type=query.get("type", "LtiResourceLinkRequest"),
    )
    url = html.escape(consumer().prepare_preflight_url(launch))
    return f'<h1>Astronomy</h1><iframe title="Unit" width="700" height="300" src="{url}"></iframe>'


def authorize(query):
    platform = consumer()
    role = get_data_from_cache(query["lti_message_hint"]).user_role
    platform.set_user_data(f"edx-{role}", role, people[role], f"{role}@edx.example")
    platform.set_resource_link_claim("unit-1")
    platform.set_context_claim("course-v1:X+AST+2027", context_title="Astronomy", context_label="AST")
    for item in state["items"]:
        platform.set_dl_content_launch_parameters(item["url"], item["custom"])
    fields = platform.generate_launch_request(query).items()
    inputs = "".join(f'<input type="hidden" name="{name}" value="{html.escape(value)}">' for name, value in fields)
    action = html.escape(query["redirect_uri"])
    return f'<form method="post" action="{action}">{inputs}</form><script>document.forms[0].submit()</script>'


class Routes(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        query = dict(parse_qsl(url.query))
        routes = {
            "/unit": lambda: unit(query),
            "/authorize": lambda: authorize(query),
            "/jwks": lambda: consumer().get_public_keyset(),
            "/state": lambda: state,
            "/cookie": lambda: f"<p>{self.headers['Cookie'] or 'no cookie'}</p>",
            "/framed-cookie": lambda: f'<iframe src="{base}/cookie"></iframe>',
        }
        self.answer(routes.get(url.path, str)())

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/token":
            return self.answer(consumer().access_token(dict(parse_qsl(body))))
        if self.path == "/deep-links":
            state["items"] = consumer().check_and_decode_deep_linking_token(dict(parse_qsl(body))["JWT"])
            return self.answer(f"<p>Added {html.escape(state['items'][0]['title'])}</p>")
        token = self.headers["Authorization"].removeprefix("Bearer ")
        assert self.path == "/line-items/1/scores"
        assert consumer().check_token(token, ["https://purl.imsglobal.org/spec/lti-ags/scope/score"])
        state["scores"].append(json.loads(body))
        self.answer({})

    def answer(self, content):
        is_page = isinstance(content, str)
        self.send_response(200)
        self.send_header("Content-Type", "text/html" if is_page else "application/json")
        self.send_header("Set-Cookie", "probe=1; SameSite=None; Secure")
        self.end_headers()
        self.wfile.write((content if is_page else json.dumps(content)).encode())


ThreadingHTTPServer(("127.0.0.1", int(port)), Routes).serve_forever()
