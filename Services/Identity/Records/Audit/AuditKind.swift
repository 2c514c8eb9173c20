/// A filter of the audit log: a group of actions that can be listed on its own.
enum AuditKind: String, Sendable {
    case files
    case bankDetails = "bank-details"
    case apiKeys = "api-keys"
    /// Only the director reads these lines: the curator and the operator may not know who eats free.
    case categories

    var actions: [AuditAction] {
        switch self {
        case .files: [.schoolExported, .fileTaken]
        case .bankDetails: [.bankDetailsChanged]
        case .apiKeys:
            [
                .apiKeyIssued, .apiKeyRevoked, .apiKeyAdmitted, .apiAdmissionEnded, .apiScopeGranted, .apiScopeGrantedByOperator,
                .apiScopeLapsed, .apiScopeWithdrawn, .apiKeyUsed,
            ]
        case .categories: [.categoryGiven, .categoryCorrected, .categoryTaken]
        }
    }
}
