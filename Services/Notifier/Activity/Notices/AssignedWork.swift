import Foundation
import Kernel
import Web

/// A task for which a pupil hands in his work in the diary.
struct AssignedWork: Codable, Sendable, Equatable {
    let taskID: UUID
    let subject: String
    var due: Day?

    func path(of child: UUID) -> String { Routes.address("/journal/children/{child}/assignments/{assignment}", child, taskID) }
}

extension Notice {
    var returnedWork: AssignedWork? { if case .returnedWork(let work) = facts { work } else { nil } }
}

extension Words {
    func headline(returned work: AssignedWork) -> String { tr("the teacher has returned the work (%@)", subjectInSentence(work.subject)) }
}
