"""The steps of docs/operating/growing.md, with an address of loopback for each machine."""

import random
import re

from installation import PROGRAM, Api, InstallationTest, long_test, until

OPS_PORTS = {"raft": 7401, "regional": 9081, "gateway": 9080, "global": 7101}


class Growing(InstallationTest):
    def setUp(self):
        super().setUp()
        network = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"
        self.hosts = {region: f"{network}.{n}" for n, region in enumerate(["main", "us", "ap"], 1)}
        self.out = self.folder / "regions"
        self.init()
        server = self.serve()
        self.admin = self.first_admin()
        self.show = self.admin.new_show()
        self.sold = [self.admin.sell(self.show)]
        self.stop(server)
        self.postgres = self.start(PROGRAM, "serve", "--only-postgres", ready="Postgres is ready")

    def start_region(self, region):
        files = list((self.out / region).glob("*.toml"))
        processes = [self.start(PROGRAM, file.stem, "--config", file) for file in files]
        for file in files:
            probe = Api(f"http://{self.hosts[region]}:{OPS_PORTS[file.stem]}")
            # A new voter is ready only with its vote.
            until(lambda probe=probe, file=file: file.stem == "raft" or probe.get("/readyz"))
        return processes

    def at(self, region):
        return Api(f"http://{self.hosts[region]}:8080", self.admin.token)

    def sell_and_find_all(self, region):
        self.sold.append(until(lambda: self.at(region).sell(self.show)))
        assert [(path, self.at(region).ticket(path)) for path, _ in self.sold] == self.sold

    def ctl(self, *arguments):
        return until(lambda: self.marquee("ctl", "--url", self.at("main").url, *arguments, MARQUEE_TOKEN=self.admin.token))

    def test_three_regions_keep_everything_when_the_first_server_is_lost(self):
        printed = self.marquee("split", "--out", self.out, *[f"{region}={host}" for region, host in self.hosts.items()])
        first = self.start_region("main")
        self.sell_and_find_all("main")

        postgres = self.other_postgres()
        for region, url in [("us", postgres), ("ap", f"{postgres}_regional")]:
            (self.out / region / "postgres-url").write_text(url)
            self.marquee("migrate", "regional", MARQUEE_POSTGRES_URL=url)
            self.start_region(region)
        assert "belongs to `regional`" in self.marquee("migrate", "global", status=1, MARQUEE_POSTGRES_URL=postgres)
        for command in re.findall(r"marquee ctl --url \S+ (.*)", printed):
            self.ctl(*command.split())
        self.sell_and_find_all("ap")

        self.ctl("ready-to-lose", "main")
        for process in [*first, self.postgres]:
            process.kill()
        self.sell_and_find_all("us")
        cinema = self.at("us").get(f"/v1/shows/{self.show}")["cinema_id"]
        assert until(lambda: self.at("us").get(f"/v1/cinemas/{cinema}"))["name"] == "Rex"

    @long_test
    def test_separate_services_without_certificates_get_them(self):
        self.marquee("split", "--out", self.out, f"main={self.hosts['main']}")
        files = {file: file.read_text() for file in self.out.glob("main/*.toml")}
        for file, text in files.items():
            file.write_text(re.sub(r"\[peer_tls\][^\[]*", "", text).replace("tls = true", "tls = false"))
        processes = self.start_region("main")
        self.sell_and_find_all("main")
        self.stop(*processes)
        for file, text in files.items():
            file.write_text(text)
        self.start_region("main")
        self.sell_and_find_all("main")
