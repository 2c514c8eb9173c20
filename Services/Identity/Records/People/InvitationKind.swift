/// For whom a code is (ID-06): pupils and guardians get different ones.
enum InvitationKind: String, Sendable, Codable, CaseIterable {
    case pupil, guardian, staff
    /// From a parent to another adult (ID-30).
    case family

    /// Whether it makes somebody a guardian.
    var isForGuardian: Bool { self == .guardian || self == .family }

    /// English; the catalogue has the Russian. Stands in the top right corner of the sheet (ID-06).
    var text: String {
        switch self {
        case .pupil: "pupil"
        case .guardian: "parent"
        case .staff: "staff"
        case .family: "invited adult"
        }
    }
}
