import Kernel

/// Decides whether the attendance of some pupils is known, for the head's pages and for the department's figures (CT-2).
///
/// Absence notes say who is away, never who has come, so they say nothing about the other pupils.
struct AttendanceEvidence: Sendable {
    private let hasSomebodyCome: Bool
    private let isSomebodyUnheard: Bool

    init(_ days: [PupilDay], at time: TimeOfDay) {
        hasSomebodyCome = days.contains { $0.hasAttended(by: time) }
        isSomebodyUnheard = days.contains { $0.place(at: time) == .unknown }
    }

    /// Joins the evidence of several classes.
    init(joining parts: [AttendanceEvidence]) {
        hasSomebodyCome = parts.contains(where: \.hasSomebodyCome)
        isSomebodyUnheard = parts.contains(where: \.isSomebodyUnheard)
    }

    /// Whether somebody is known to have come, or everybody is known to be away.
    var isKnown: Bool { hasSomebodyCome || !isSomebodyUnheard }
}

extension PupilDay {
    /// Whether he has been at school by a time, wherever he is then.
    func hasAttended(by time: TimeOfDay) -> Bool {
        switch place(at: time) {
        case .here, .left, .finished: true
        case .excused, .missing, .atHome, .unknown: hasCome(by: time)
        }
    }
}
