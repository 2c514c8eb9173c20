import Events
import Foundation
import Postgres

/// The rule that tells a slip from a correction (BY-14).
///
/// What its author replaces or erases within `MarkChanged.slipWindow` of first entering the mark is a slip, unless he gives a reason, as he
/// must in a closed period. A slip never becomes `mark.previous`, and only staff and the archive read it in `mark_change`.
package enum MarkSlips {
    /// The condition that the write `excluded` replaces a slip in the mark `known`. `excluded.entered_at` is null if it has a reason.
    static var isReplaced: SQL {
        """
        (not known.ended and known.previous is null and known.given_by = excluded.given_by and known.given_at >= known.entered_at
            and excluded.entered_at < known.entered_at + \(Int(MarkChanged.slipWindow))::integer * interval '1 second')
        """
    }

    /// Returns the condition that the row `t` of `mark` is a person's, and more than an erased slip.
    package static func isShownMark(of person: UUID) -> SQL {
        """
        t.person_id = \(person) and not (t.ended and exists (
            select from mark_change c where c.mark_id = t.id and c.changed_at = t.given_at and c.replaces_slip))
        """
    }

    /// Returns the query of a person's rows of `mark_change` without the slips.
    package static func shownChanges(of person: UUID) -> SQL {
        """
        select mark_id, person_id, value, shown, case when not replaces_slip then previous end as previous,
            case when not replaces_slip then previous_shown end as previous_shown, reason, ended, changed_by, changed_by_name, changed_at
        from (
            select *, lead(replaces_slip, 1, false) over (partition by mark_id order by changed_at) as is_slip
            from mark_change where person_id = \(person)) t
        where not is_slip and not (ended and replaces_slip)
        """
    }
}
