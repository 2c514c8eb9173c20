import Events
import Kernel
import Web

/// The parameters that narrow a statement.
enum StatementInputs {
    static let month = Input.month("month")
    static let first = Input.day("from")
    static let last = Input.day("to")
    static let kind = Input.choice("kind", of: StatementKind.allCases)
    static let method = Input.choice("method", of: TopUpMethod.allCases)

    static let all: any Inputs = month.and(first, last, kind, method)
}
