"""Certificates of the public port. Automatic ones come from pebble, which really validates challenges."""

import json
import os
import socket
import ssl
import subprocess
import urllib.request

from installation import InstallationTest, free_port, long_test, until

HOST = "tickets.example"


class Certificates(InstallationTest):
    def setUp(self):
        super().setUp()
        self.cert, self.key = str(self.folder / "cert.pem"), str(self.folder / "key.pem")
        request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext basicConstraints=critical,CA:FALSE"
        names = ["-addext", f"subjectAltName=IP:127.0.0.1,DNS:{HOST}"]
        subprocess.run([*request.split(), *names, "-out", self.cert, "-keyout", self.key], check=True, capture_output=True)
        (self.folder / "key.pem").chmod(0o644)
        self.trust = ssl.create_default_context(cafile=self.cert)
        self.acme = f"127.0.0.1:{free_port()}"

    def init_https(self, *flags):
        self.init("--listen", f"127.0.0.1:{self.port}", *flags, url=f"https://{HOST}")

    def pebble(self, port):
        """Validates at this port, and issues certificates that need renewal after some seconds."""
        names, management, file = f"127.0.0.1:{free_port()}", f"127.0.0.1:{free_port()}", self.folder / "pebble.json"
        only = f"-http01= -https01= -tlsalpn01= -defaultIPv6= -dns01={names} -management=127.0.0.1:{free_port()}"
        self.start(os.environ["E2E_PEBBLE_DNS"], *only.split(), ready="Starting")
        config = {
            "listenAddress": self.acme,
            "managementListenAddress": management,
            "certificate": self.cert,
            "privateKey": self.key,
            "tlsPort": port,
            "certificateValidityPeriod": 15,
        }
        file.write_text(json.dumps({"pebble": config}))
        command = [os.environ["E2E_PEBBLE"], "-config", file, "-dnsserver", names]
        pebble = self.start(*command, ready="ACME directory", PEBBLE_VA_NOSLEEP="1", PEBBLE_WFE_NONCEREJECT="0")
        https = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=self.trust))
        with until(lambda: https.open(f"https://{management}/roots/0")) as root:
            self.trust.load_verify_locations(cadata=root.read().decode())
        return pebble

    def serial(self, host):
        with socket.create_connection(("127.0.0.1", self.port)) as tcp, self.trust.wrap_socket(tcp, server_hostname=host) as tls:
            return tls.getpeercert()["serialNumber"]

    @long_test
    def test_a_failure_is_explained_and_each_host_gets_a_certificate_that_is_renewed(self):
        self.init_https("--behind-proxy")
        server = self.serve()
        admin = self.first_admin()
        shop = f"/v1/companies/{admin.get('/v1/companies')['items'][0]['id']}/shop?confirm=true"
        until(lambda: admin.call("PUT", shop, {"host": "rex.example"}))
        self.stop(server)
        self.add_setting(f'acme = {{ directory = "https://{self.acme}/dir", ca_file = "cert.pem" }}')
        self.file.write_text(self.file.read_text().replace("trusted_proxies", "# trusted_proxies"))

        pebble = self.pebble(free_port())
        server = self.serve()
        until(lambda: "open its port 443" in server.log.read_text())
        self.stop(server)
        pebble.kill()
        pebble.wait()

        # The new one does not know the stored account.
        self.pebble(self.port)
        self.serve()
        first = until(lambda: self.serial(HOST))
        until(lambda: self.serial(HOST) != first)
        until(lambda: self.serial("rex.example"))
        assert not list(self.data.glob("certificates/*/*.failure"))

    @long_test
    def test_ones_own_certificate_is_served(self):
        self.init_https("--cert-file", self.cert, "--key-file", self.key)
        self.serve()
        assert self.serial(HOST)
