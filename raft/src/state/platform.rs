//! Commands that change the platform as a whole.

use super::{Answer, Change, PlatformRecord, Registry};

impl Registry {
    pub fn platform(&self) -> &PlatformRecord {
        &self.platform
    }

    pub(super) fn raise_version(&mut self, version: u32, changes: &mut Vec<Change>) -> Answer {
        let mut platform = self.platform.clone();
        platform.version = platform.version.max(version);
        self.set_platform(platform, changes)
    }

    fn set_platform(&mut self, platform: PlatformRecord, changes: &mut Vec<Change>) -> Answer {
        if platform != self.platform {
            self.platform = platform.clone();
            changes.push(Change::Platform(platform.clone()));
        }
        Answer::Platform(platform)
    }
}
