import Foundation
import Kernel

/// One group's lessons in one subject, which is the least that can be handed over.
struct HandedGradebook: Sendable, Hashable, Codable {
    let group: UUID
    let subject: String

    /// Names the gradebook in a form.
    var id: UUID { .derived(from: group, "gradebook \(subject)") }
}

extension TimetableLine {
    var handedGradebook: HandedGradebook { HandedGradebook(group: group, subject: subject) }
}

extension SchoolLoad.Appointment {
    var handedGradebook: HandedGradebook { HandedGradebook(group: teacher.groupID, subject: teacher.subject) }
}

extension LessonChange {
    /// The gradebook whose lesson was changed.
    var handedGradebook: HandedGradebook { HandedGradebook(group: group, subject: was?.subject ?? now.subject) }
}
