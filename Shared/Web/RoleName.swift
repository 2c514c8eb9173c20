public import Events

extension Role {
    /// As a person is called by it; the catalogue has the Russian (SC-06).
    public var english: String {
        switch self {
        case .classTeacher: "class teacher"
        case .subjectTeacher: "subject teacher"
        case .deputyHead: "deputy head"
        case .director: "director"
        case .socialPedagogue: "social pedagogue"
        case .psychologist: "psychologist"
        case .nurse: "nurse"
        case .librarian: "librarian"
        case .secretary: "secretary"
        case .curator: "curator"
        case .tutor: "tutor"
        case .cashier: "cashier"
        case .kitchen: "kitchen"
        case .gateGuard: "guard"
        case .accountant: "accountant"
        case .operatorOfSystem: "operator"
        case .employee: "other staff"
        case .authorisedBody: "authorised body"
        case .registerKeeper: "register keeper"
        case .educationOfficer: "education officer"
        case .catererManager: "caterer's manager"
        case .catererAccountant: "caterer's accountant"
        }
    }
}
