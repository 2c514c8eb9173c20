import Configuration
import Events
import Foundation
import Postgres
import Service

/// How strictly a school, a municipality or a caterer requires two-factor sign-in of its staff (SC-06).
enum SecondStepRule: Sendable {
    case free
    /// The second step for six roles, and nothing else. No school can choose it; one that has it keeps it, so that its programs work on.
    case narrow
    /// Two-factor sign-in for all who read a whole school or move money.
    ///
    /// Sensitive actions also need re-authentication, and sessions last one working day.
    case whole

    static let setting = Setting(
        "newSchools.requireSecondStep", "Whether schools and municipalities are founded with the second step of signing in required", .flag,
        default: "true")

    static func isForNewSchools(_ parts: Parts) -> Bool { parts.configuration.bool(forKey: "newSchools.requireSecondStep", default: true) }

    init(isOn: Bool, isNarrow: Bool) { self = isOn ? isNarrow ? .narrow : .whole : .free }

    /// The roles that must use two-factor sign-in under this rule.
    var roles: [Role] {
        switch self {
        case .free: []
        case .narrow: [.accountant, .cashier, .curator, .secretary, .operatorOfSystem, .director]
        case .whole: Self.narrow.roles + [.deputyHead, .socialPedagogue, .psychologist, .nurse] + Role.ofMunicipalities + Role.ofCaterers
        }
    }
}

/// The sign-in requirements for one person, combined from all schools and municipalities where they work.
struct StaffDemands: Sendable {
    /// How long after a sign-in or re-authentication sensitive actions are allowed.
    static let proofLife: TimeInterval = 300

    private(set) var needsSecondStep = false
    private(set) var isAskedAgain = false
    /// Whether the person's session ends after a working day, even while in use, unless it is on her own phone.
    private(set) var signsInDaily = false

    init(of personID: UUID, in transaction: borrowing Transaction) throws {
        let held = try transaction.rows(
            """
            select r.role, s.second_factor_narrow from role_held r join school s on s.id = r.school_id
            where r.person_id = \(personID) and not r.ended and s.second_factor
            """, as: String.self, Bool.self)
        for (role, isNarrow) in held {
            let rule = SecondStepRule(isOn: true, isNarrow: isNarrow)
            let isCovered = rule.roles.contains { $0.rawValue == role }
            if isCovered { needsSecondStep = true }
            if rule == .whole { signsInDaily = true }
            if rule == .whole, isCovered { isAskedAgain = true }
        }
    }
}
