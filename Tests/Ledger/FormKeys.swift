import Foundation
import Kernel
import Web

@testable import Ledger

extension FormKey {
    /// Under which id the books keep what a form with this token does at a school.
    static func made(of token: UUID, at school: UUID) -> UUID { derived(from: Form(values: ["id": [token.text]]), at: school, Date()) }
}
