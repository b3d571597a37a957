"""Reads a mail, PDF, calendar, screenshot or pass from standard input with tools that share no code with the platform.

Usage: read.py mail|pdf|picture|programme, or read.py apple|google FOLDER with the files of wallet-keys.
Prints what it found as JSON, and fails if a structure or a signature is wrong.
"""

import base64
import email.policy
import hashlib
import io
import json
import subprocess
import sys
import zipfile
from pathlib import Path

import icalendar
import pypdfium2
import zxingcpp
from PIL import Image


def codes(image):
    return [code.text for code in zxingcpp.read_barcodes(image.convert("L"))]


def picture(data):
    return codes(Image.open(io.BytesIO(data)))


def pdf(data):
    return [
        {
            "text": " ".join(page.get_textpage().get_text_bounded().split()),
            "codes": codes(page.render(scale=2).to_pil()),
            "pictures": sum(isinstance(part, pypdfium2.PdfImage) for part in page.get_objects()),
        }
        for page in pypdfium2.PdfDocument(data)
    ]


def programme(data):
    assert all(len(line) <= 75 for line in data.split(b"\r\n")), data
    return [entry(event) for event in icalendar.Calendar.from_ical(data).walk("VEVENT")]


def entry(event):
    assert not event.errors, event.errors
    times = {name: event[name].dt.isoformat() for name in ("dtstart", "dtend")}
    optional = {name: event[name] for name in ("status", "url") if name in event}
    return times | optional | {name: event[name] for name in ("uid", "summary", "location", "sequence")}


def calendar(data):
    (event,) = programme(data)
    return event


def mail(data):
    message = email.message_from_bytes(data, policy=email.policy.strict)
    html = message.get_body(("html",)).get_content()
    found = {
        "types": [part.get_content_type() for part in message.walk()],
        "from": [[one.display_name, one.addr_spec] for one in message["from"].addresses],
        "reply_to": message["reply-to"],
        "text": message.get_body(("plain",)).get_content(),
        "codes": [],
    }
    for part in message.walk():
        kind, content = part.get_content_type(), part.get_payload(decode=True)
        if part["content-id"]:
            source = "cid:" + part["content-id"].strip("<>")
            assert source in html, source
            html = html.replace(source, f"data:{kind};base64,{base64.b64encode(content).decode()}")
            found["codes"] += picture(content)
        elif kind == "application/pdf":
            found["pdf"] = pdf(content)
        elif kind == "text/calendar":
            found["calendar"] = calendar(content)
    assert "cid:" not in html
    return found | {"html": html}


def openssl(folder, arguments):
    return subprocess.run(["openssl", *arguments.split()], cwd=folder, check=True, stdout=subprocess.PIPE).stdout


def apple(data, folder):
    archive = zipfile.ZipFile(io.BytesIO(data))
    files = {name: archive.read(name) for name in archive.namelist()}
    for name in ("signature", "manifest.json"):
        (folder / name).write_bytes(files.pop(name))
    digests = {name: hashlib.sha1(content).hexdigest() for name, content in files.items()}
    assert json.loads(archive.read("manifest.json")) == digests
    assert Image.open(io.BytesIO(files["icon.png"])).size == (29, 29)
    # Only the root is trusted, so the signature must carry the intermediate certificate.
    openssl(folder, "cms -verify -binary -inform DER -in signature -content manifest.json -CAfile root.crt")
    assert b"signingTime" in openssl(folder, "cms -cmsout -print -inform DER -in signature")
    return json.loads(files["pass.json"])


def google(data, folder):
    assert len(data) <= 1800, len(data)
    token = data.removeprefix(b"https://pay.google.com/gp/v/save/")
    header, claims, signature = (base64.urlsafe_b64decode(part + b"==") for part in token.split(b"."))
    assert json.loads(header)["alg"] == "RS256"
    (folder / "signature").write_bytes(signature)
    (folder / "signed").write_bytes(token.rpartition(b".")[0])
    openssl(folder, "dgst -sha256 -prverify pass.key -signature signature signed")
    return json.loads(claims)


if __name__ == "__main__":
    reader = {one.__name__: one for one in (mail, pdf, picture, programme, apple, google)}[sys.argv[1]]
    print(json.dumps(reader(sys.stdin.buffer.read(), *map(Path, sys.argv[2:]))))
