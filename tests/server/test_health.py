"""`marquee doctor`, nightly backups, and the mails to admins."""

import json
import os

from installation import ADMIN, InstallationTest, long_test, until
from neighbours import EmptyStripe, Smtp, listen


def by_topic(health):
    return {check["topic"]: f"{check['status']}: {check['detail']} {check['remedy']}" for check in health["checks"]}


class Health(InstallationTest):
    def miss_a_night(self):
        os.utime(self.data / "keys/master", (0, 0))

    def doctor(self):
        return by_topic(json.JSONDecoder().raw_decode(self.marquee("doctor", "--json", status=1))[0])

    def with_admin_and_mail(self):
        smtp = listen(self, Smtp)
        self.init("--smtp-url", f"smtp://{smtp.address}", "--mail-from", "tickets@example.org")
        self.add_setting('backup.dir = "disk"')
        admin = ", ".join(f'{name} = "{ADMIN[name]}"' for name in ["username", "email", "password"])
        self.add_setting(f"global.bootstrap_admin = {{ {admin} }}")
        self.miss_a_night()
        return smtp

    def test_doctor_names_each_cause(self):
        smtp, stripe = listen(self, Smtp), listen(self, EmptyStripe)
        keys = ["--stripe-key", "sk_test_a", "--stripe-api-url", f"http://{stripe.address}"]
        self.init("--smtp-url", f"smtp://{smtp.address}", "--mail-from", "tickets@example.org", *keys)
        checks = self.doctor()
        assert checks["database"].startswith("failed: Marquee is not running. Start it")
        assert checks["mail"].startswith("ok:")
        assert checks["payments"].startswith("warning: `main` has a test key")
        assert checks["backup"].startswith("warning: There is no backup yet")
        smtp.refuses = stripe.refuses = True
        self.miss_a_night()
        checks = self.doctor()
        self.assertRegex(checks["mail"], "^failed: .*not your address.*smtp_url")
        assert checks["payments"].startswith("failed: Stripe refuses the key")
        assert checks["clock"].startswith("failed: The clock is 60 minutes behind")
        assert checks["backup"].startswith("failed:")
        assert not smtp.mails

    def test_a_failed_night_causes_a_mail_and_is_made_up_for(self):
        smtp = self.with_admin_and_mail()
        server = self.serve()
        mail = until(lambda: smtp.mails)[0]
        assert (mail["to"], mail["subject"]) == (ADMIN["email"], f"Backup: a problem on 127.0.0.1:{self.port}")
        assert "mount its disk" in mail.get_content()
        assert f"{self.api.url}/staff/health" in mail.get_content()
        self.api.call("GET", "/v1/health", status=401)
        admin = self.api.as_admin()
        checks = by_topic(admin.get("/v1/health"))
        assert checks["database"].startswith("ok:")
        assert checks["disk"].startswith("warning: Backups cannot be written")
        assert checks["backup"] == self.doctor()["backup"]
        self.stop(server)

        disk = self.folder / "disk"
        disk.mkdir()
        disk.chmod(0o777)
        old = [disk / f"marquee-2020-01-0{day}T033000Z-nightly.tar.age" for day in (1, 2, 3)]
        for file in old:
            file.touch()
        self.serve()
        until(lambda: not old[0].exists())
        *kept, new = sorted(disk.iterdir())
        assert kept == old[1:]
        assert "is complete" in self.marquee("restore", new, "--check", "--key", self.data / "keys/backup")
        until(lambda: by_topic(admin.get("/v1/health"))["backup"].startswith("ok:"))

    @long_test
    def test_a_restart_repeats_no_mail(self):
        smtp, state = self.with_admin_and_mail(), self.data / "alerts.json"
        server = self.serve()
        before = until(state.read_text)
        self.stop(server)
        self.serve()
        until(lambda: state.read_text() != before)
        assert len(smtp.mails) == 1
