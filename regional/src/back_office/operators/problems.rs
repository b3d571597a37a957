//! The error codes of this feature.

use common::ProblemCode;

pub const CODES: &[ProblemCode] = &[
    ProblemCode::new(
        "another-region-drains",
        &[409],
        "Another region is drained. If both were stopped, shows could lose their majority.",
        "Finish the work on the other region and undrain it first.",
    ),
    ProblemCode::new(
        "change-under-way",
        &[409],
        "Another change of the show's regions, or of the registry's voters, is not complete yet.",
        "Repeat the request after a few seconds.",
    ),
    ProblemCode::new(
        "epoch-passed",
        &[409],
        "Another command changed the show's owner first.",
        "Read the show's ownership again, then repeat the command with the current epoch if it is still \
         wanted.",
    ),
    ProblemCode::new(
        "last-region",
        &[409],
        "No other region is up that could take over the shows.",
        "Wait until another region is up. An upgrade of a single region needs no drain.",
    ),
    ProblemCode::new(
        "move-under-way",
        &[409],
        "The show is already moving to another region.",
        "Wait until the show's ownership names the new region.",
    ),
    ProblemCode::new(
        "not-a-replica",
        &[409],
        "The region does not keep the show's journal, so it cannot take the show over.",
        "Choose one of the regions that the show's ownership lists.",
    ),
    ProblemCode::new(
        "outdated-process",
        &[409],
        "A process runs an older release, or does not run, so that its release is unknown.",
        "Start the processes that `detail` names with the new release, and repeat the request.",
    ),
    ProblemCode::new(
        "refused",
        &[409],
        "The ownership registry refused the command; `detail` names the reason.",
        "Read the state of the cluster, then decide whether the command is still wanted.",
    ),
    ProblemCode::new(
        "region-has-cinemas",
        &[409],
        "The region is the home of shows. Their cinemas and halls leave the platform with it.",
        "Create the cinemas in another region, and repeat the request with `abandon_cinemas`.",
    ),
    ProblemCode::new(
        "region-not-down",
        &[409],
        "The command applies only to a region that is down.",
        "Wait until the registry lists the region as down.",
    ),
    ProblemCode::new(
        "region-not-drained",
        &[409],
        "The region is up and may own shows.",
        "Drain the region before you remove it.",
    ),
    ProblemCode::new(
        "region-not-up",
        &[409],
        "The region is down or draining and cannot take over shows.",
        "Choose a region that is up.",
    ),
    ProblemCode::new(
        "region-removed",
        &[409],
        "The region was removed from the platform, or is being removed.",
        "To cancel a removal that is not complete, add the region again. A new region needs a new name.",
    ),
    ProblemCode::new(
        "region-unreachable",
        &[409],
        "The region has no healthy process, or another region cannot connect to it.",
        "Start its services, check the address that `detail` names, and repeat the request.",
    ),
    ProblemCode::new(
        "shows-at-risk",
        &[409],
        "Giving the region up would lose acknowledged changes of some shows; `shows` names them.",
        "Restore the region. Repeat the command with the number in `at_risk` only if the region is lost \
         for good.",
    ),
    ProblemCode::new(
        "too-few-regions",
        &[409],
        "Fewer than two regions that are up would remain.",
        "Add a region first, or wait until the others are up.",
    ),
    ProblemCode::new(
        "too-few-voters",
        &[409],
        "Without this voter the registry could not survive the loss of another one.",
        "Add another voter first.",
    ),
    ProblemCode::new(
        "unknown-voter",
        &[409],
        "The registry's leader has no voter with this id in its configuration.",
        "Add the voter to `peers` of every voter, restart them one after the other, and repeat the request.",
    ),
    ProblemCode::new(
        "voter-has-data",
        &[409],
        "The voter's disk contains another registry, or the voter was removed from this one.",
        "Stop the voter, empty its disk, start it, and repeat the request.",
    ),
    ProblemCode::new(
        "voter-leads",
        &[409],
        "The voter is the registry's leader and cannot be removed.",
        "Restart the voter, and repeat the request when another voter leads.",
    ),
    ProblemCode::new(
        "voter-unreachable",
        &[409],
        "The voter does not answer the registry's leader.",
        "Start the voter, check its address in `peers`, and repeat the request.",
    ),
];
