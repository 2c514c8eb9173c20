/// A filter of the audit log: a group of actions that can be listed on its own.
enum AuditKind: String, Sendable {
    case files
    case bankDetails = "bank-details"
    /// Only the director reads these lines: the curator and the operator may not know who eats free.
    case categories

    var actions: [AuditAction] {
        switch self {
        case .files: [.schoolExported, .fileTaken]
        case .bankDetails: [.bankDetailsChanged]
        case .categories: [.categoryGiven, .categoryCorrected, .categoryTaken]
        }
    }
}
