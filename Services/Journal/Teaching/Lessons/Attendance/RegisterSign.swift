import Events

/// What stands in the register for whoever was not there, or not in time: «н», «б», «у/п», «н/п», «оп».
enum RegisterSign {
    /// The meaning of each sign that a teacher may type. «нб» and «н/б» stand for «не был», was not there.
    static let typed: [String: (state: AttendanceState, reason: AbsenceReason?)] = [
        "н": (.absent, nil), "н/б": (.absent, nil), "б": (.excused, .illness), "у/п": (.excused, .valid), "уп": (.excused, .valid),
        "нб": (.absent, nil), "н/п": (.absent, .notValid), "нп": (.absent, .notValid), "оп": (.late, nil),
    ]

    /// Returns the register's sign for an attendance state; nil for a pupil who was present.
    static func text(_ state: AttendanceState, _ reason: AbsenceReason?) -> String? {
        switch state {
        case .present: nil
        case .late: "оп"
        case .absent: reason == .notValid ? "н/п" : "н"
        case .excused: reason == .illness ? "б" : "у/п"
        }
    }

    /// Returns the reason made consistent with a state: an excused absence has a valid one, and presence has none.
    static func reason(_ reason: AbsenceReason?, of state: AttendanceState) -> AbsenceReason? {
        switch state {
        case .present, .late: nil
        case .absent: reason == .notValid ? reason : nil
        case .excused: reason == .illness ? reason : .valid
        }
    }

    /// Returns the attendance state stored with a reason: `excused` for a valid one, otherwise `absent`.
    static func state(for reason: AbsenceReason) -> AttendanceState { reason == .notValid ? .absent : .excused }
}
