"""`marquee backup` and `marquee restore`. The test of the package takes a backup during sales."""

import re
import shutil
import subprocess

from installation import NOBODY, PROGRAM, InstallationTest, long_test
from neighbours import local_stripe


def sql(url, statements):
    subprocess.run(["psql", url, "--command", statements], check=True, capture_output=True)


def receipt(admin, reservation):
    first = admin.get(f"{reservation}/receipts")["items"][0]
    return first["series"], first["number"]


def sell_basket(admin, show):
    baskets = f"/v1/cinemas/{admin.get(f'/v1/shows/{show}')['cinema_id']}/baskets"
    order = {"gift_cards": [{"amount": 2500}], "payment": {"cash": 2500}}
    return admin.call("PUT", f"{baskets}/{admin.post(f'{baskets}/quote', order, 200)['basket_id']}", order)


class Backup(InstallationTest):
    def back_up(self):
        (self.folder / "key").write_text(self.marquee("backup", "--print-key"))
        self.marquee("backup", "--out", "saved")

    def restore(self, *flags, file="saved", key="key", status=0):
        user = ["--user", "nobody"] if NOBODY else []
        return self.marquee("restore", file, "--key", key, "--config", self.file, *user, *flags, status=status)

    def test_a_restore_lists_later_payments_and_repeats_no_receipt(self):
        stripe = local_stripe(self)
        self.init("--stripe-key", "sk_test_main", "--stripe-api-url", stripe.url)
        server = self.serve()
        admin = self.first_admin()
        show = admin.new_show()

        def buy():
            path, card = admin.reserve(show), stripe.post("/_config/card", {"number": "4242424242424242"}, 200)
            return path, admin.post(f"{path}/payments", {"method": "card", "token": card, "return_url": admin.url})["id"]

        (kept, _), (_, refunded), gift_card = buy(), buy(), sell_basket(admin, show)["gift_cards"][0]["code"]
        ticket = admin.ticket(kept)
        self.back_up()
        assert "exists" in self.marquee("backup", "--out", "saved", status=1)
        assert "does not exist" in self.marquee("backup", "--out", "unmounted/", status=1)
        with open("/dev/full", "w") as full:
            command = [PROGRAM, "backup", "--config", self.file, "--out", "-"]
            assert b"disk for backups is full" in subprocess.run(command, stdout=full, stderr=subprocess.PIPE, check=False).stderr
        (lost, lost_payment), lost_basket = buy(), sell_basket(admin, show)
        assert receipt(admin, lost) == (show, 3)
        admin.post(f"/v1/payments/{refunded}/refunds", {"amount": 400, "reason": "no sound"})
        assert "stop it first" in self.restore("--overwrite", status=1)
        self.stop(server)
        assert "--overwrite" in self.restore(status=1)

        master_key = (self.data / "keys/master").read_text()
        report = self.restore("--overwrite")
        assert [key.read_text() for key in self.data.glob("replaced-*/keys/master")] == [master_key]
        listed = re.findall(r"(Sold|Refunded) after|([\d.]+) EUR  \w+/pi_\w+  A film", report)
        assert ["".join(found) for found in listed] == ["Sold", "10.00", "Refunded", "4.00"], report
        self.serve()
        admin = self.api.as_admin()
        assert (admin.ticket(kept), receipt(admin, kept)) == (ticket, (show, 1))
        assert "10.00 EUR" in self.marquee("restore", "--compare")
        owed = [(item["id"], item["amount"]["amount"], item["reason"]) for item in admin.get("/v1/owed-money")["items"]]
        assert owed == [(lost_payment, 1000, "sold_after_backup")]
        new = admin.reserve(show)
        assert admin.post(f"{new}/payments", {"method": "gift_card", "token": gift_card})["status"] == "completed"
        assert re.fullmatch(rf"{show}-R\d{{12}}", receipt(admin, new)[0])
        assert sell_basket(admin, show)["receipt"]["series"] != lost_basket["receipt"]["series"]
        self.marquee("verify", "--data", self.data)

        self.file = self.folder / "other/marquee.toml"
        self.init()
        (self.folder / "wrong").write_text(self.marquee("backup", "--print-key", "--config", self.file))
        shutil.rmtree(self.file.parent)
        self.file.parent.mkdir()
        (self.folder / "cut").write_bytes((self.folder / "saved").read_bytes()[:-1])
        assert "does not open" in self.restore(key="wrong", status=1)
        assert "damaged or incomplete" in self.restore(file="cut", status=1)
        assert "is not empty" in self.restore("--data", self.folder, status=1)
        assert "nothing was restored" in self.restore("--postgres-url", f"postgres:///none?user=a&host={self.folder}", status=1)
        assert "is complete" in self.restore("--check")
        assert not list(self.file.parent.iterdir())

    @long_test
    def test_the_backup_of_a_stopped_server_moves_to_ones_own_postgres_and_back(self):
        self.init()
        server = self.serve()
        admin = self.first_admin()
        show = admin.new_show()
        sales = [admin.sell(show)]
        for flags in ["--postgres-url", self.other_postgres()], ["--private-postgres"]:
            self.stop(server)
            self.back_up()
            shutil.rmtree(self.data)
            self.file.unlink()
            if is_private := flags == ["--private-postgres"]:
                assert "`marquee_regional` is not empty" in self.restore("--overwrite", status=1)
            else:
                # The second database fails after the first is filled. The next attempt needs both empty again.
                sql(flags[1], "CREATE SCHEMA other; CREATE EXTENSION pg_trgm SCHEMA other")
                assert "nothing was restored: pg_restore failed" in self.restore(*flags, status=1)
                sql(flags[1], "DROP SCHEMA other CASCADE")
            self.restore(*flags)
            (self.folder / "saved").unlink()
            server = self.serve()
            assert (self.data / "postgres").exists() == is_private
            sales.append(admin.sell(show))
            assert all(admin.ticket(path) == ticket for path, ticket in sales)
        assert len({receipt(admin, path)[0] for path, _ in sales}) == len(sales)
