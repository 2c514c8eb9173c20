import Events

/// Who may give or take which role at one school: nobody above himself, nobody to himself.
///
/// The operator runs the system, the director the school, the curator the accounts; each may give what stands at his height or below.
/// The roles of a municipality are given by its authorised body alone, and a caterer's by his manager; neither gives another.
struct Appointment: Sendable {
    /// The roles that whoever appoints holds at this school.
    let own: Set<Role>
    let isOneself: Bool

    /// How far up a role stands among those that appoint; ordinary staff are at the bottom.
    static func height(of role: Role) -> Int {
        switch role {
        case .operatorOfSystem: 3
        case .director: 2
        case .curator: 1
        default: 0
        }
    }

    /// - Returns: why not; nil when he may.
    func refusal(of role: Role) -> AppointmentRefused? {
        let givers: [Role] = PartnerKind(holding: role).map { [$0.appointer] } ?? Role.administering
        let height = own.filter(givers.contains).map(Self.height).max()
        guard let height else { return .notYours }
        if isOneself { return .oneself }
        return Self.height(of: role) <= height ? nil : .above
    }

    /// The same for giving a role: the secretary and the deputy heads also make others subject teachers.
    ///
    /// That lets them neither take the role away nor hand out a way into the teacher's account.
    func refusal(toGive role: Role) -> AppointmentRefused? {
        let refused: AppointmentRefused? = refusal(of: role)
        guard refused == .notYours, role == .subjectTeacher, !own.isDisjoint(with: [.secretary, .deputyHead]) else { return refused }
        return isOneself ? .oneself : nil
    }

    /// Whether he could have given all these roles. Only then may he hand out a way into the account that holds them.
    func reaches(_ roles: [Role]) -> Bool { roles.allSatisfy { refusal(of: $0) == nil } }

    /// The roles he may give, in the order in which they are shown.
    var roles: [Role] { Role.allCases.filter { refusal(of: $0) == nil } }
}

extension Role {
    /// Roles that may be held for one class.
    static let ofClass: [Role] = [.classTeacher, .tutor]
}

/// Why a role was not given or taken.
enum AppointmentRefused: Error, Equatable, Sendable, CaseIterable {
    /// He administers nothing at this school.
    case notYours
    case above
    case oneself
    case needsClass
    case noSuchClass
    case pupil
    case nobody
    case lastOne
    /// The number means somebody at more than one other school.
    case ambiguous
    case noSuchSchool
    case needsSchool
    case severalSchools

    /// Beside which field it is said.
    var field: String {
        switch self {
        case .needsClass, .noSuchClass: "class"
        case .pupil, .nobody, .oneself: "number"
        case .ambiguous, .noSuchSchool, .needsSchool, .severalSchools: "from"
        case .notYours, .above, .lastOne: "role"
        }
    }

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .notYours: "You do not give roles at this school."
        case .above: "This role stands above yours: somebody higher gives it."
        case .oneself: "Nobody gives or takes his own roles: ask another who administers the school."
        case .needsClass: "A class teacher needs a class."
        case .noSuchClass: "The school has no such class."
        case .pupil: "A pupil holds no role of the staff."
        case .nobody: "Nobody has this number."
        case .lastOne: "This is the last who administers the school: give the role to another first."
        case .ambiguous: "Several schools use this number. Write the name of the person's school in full."
        case .noSuchSchool: "There is no school of this name."
        case .needsSchool: "Nobody at your school has this number. Check it, or write the person's school."
        case .severalSchools: "Several schools fit this name. Write it in full, or write the school's code."
        }
    }
}
