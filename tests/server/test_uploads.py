"""Small uploads that unpack to gigabytes, against the real program."""

import base64
import io
import struct
import sys
import unittest
import zipfile
import zlib

from installation import InstallationTest


def ods(rows):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as book:
        book.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        book.writestr("META-INF/manifest.xml", "<manifest/>")
        content = "".join(f"<table:table-row>{row}</table:table-row>" for row in rows)
        book.writestr("content.xml", f'<table:table table:name="List">{content}</table:table>')
    return file.getvalue()


def cells(*texts):
    return "".join(f'<table:table-cell office:value-type="string"><text:p>{text}</text:p></table:table-cell>' for text in texts)


def black_png(side):
    def chunk(content):
        return struct.pack(">I", len(content) - 4) + content + struct.pack(">I", zlib.crc32(content))

    header = b"IHDR" + struct.pack(">IIBBBBB", side, side, 1, 0, 0, 0, 0)
    pixels = b"IDAT" + zlib.compress(bytes((side // 8 + 1) * side))
    return base64.b64encode(b"\x89PNG\r\n\x1a\n" + chunk(header) + chunk(pixels) + chunk(b"IEND")).decode()


@unittest.skipUnless(sys.platform == "linux", "only Linux caps the memory")
class Uploads(InstallationTest):
    def test_a_file_past_the_cap_is_refused_and_sales_go_on(self):
        self.init()
        server = self.serve()
        admin = self.first_admin()
        show = admin.get(f"/v1/shows/{admin.new_show()}")
        gap = '<table:table-cell table:number-columns-repeated="16000"/>'
        cards = f"/v1/cinemas/{show['cinema_id']}/imports/gift-cards?dry_run=true"
        for path in ["/v1/movies/import?dry_run=true", cards]:
            assert "too much memory" in admin.post(path, ods([gap + cells("x")] * 1000), 422)["detail"]
        report = admin.post(cards, ods([cells("code", "balance"), cells("CARD-1234-5678", "25.00")]), 200)
        assert (report["sheet"], report["created"]) == ("List", 1)

        poster = f"/v1/movies/{show['movie_id']}/poster"
        assert "20000 pixels" in admin.call("PUT", poster, {"image": black_png(20_000)}, 422)["errors"][0]["message"]
        admin.call("PUT", poster, {"image": black_png(5_000)})
        admin.sell(show["id"])
        self.stop(server)
