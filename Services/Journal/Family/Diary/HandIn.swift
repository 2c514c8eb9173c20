import Foundation
import Kernel
import Postgres
import Web

/// What the diary knows of a task that is handed in through it.
struct HandIn: Sendable, Equatable {
    struct Link: Encodable, Sendable, Equatable {
        let state: Submission.State
        let label: String
        let address: String
        /// Whether the next step is the pupil's.
        let isAwaited: Bool
    }

    private let task: UUID
    private let state: Submission.State

    /// Returns the SQL for the state of a pupil's work in a row of `lesson` or `homework_task`; null if nothing is to be handed in.
    static func column(of pupil: UUID, _ table: SQL) -> SQL {
        """
        coalesce(
            (select \(Submission.stateColumn) from submission s where s.task_id = \(table).id and s.person_id = \(pupil)),
            case when \(table).needs_submission and \(SubmissionSettings.isEnabled(at: "\(table).school_id")) then 'notHandedIn' end)
        """
    }

    init?(_ task: UUID, state: String?) {
        guard let known = state.flatMap(Submission.State.init(rawValue:)) else { return nil }
        self.task = task
        self.state = known
    }

    func link(of pupil: UUID, dueOn day: Day, _ visit: Visit) -> Link {
        Link(
            state: state, label: state == .notHandedIn && day >= visit.today ? visit.tr("Hand in the work") : state.familyTag(visit).text,
            address: Assignment.address(task, of: pupil), isAwaited: state == .notHandedIn || state == .returned)
    }
}
