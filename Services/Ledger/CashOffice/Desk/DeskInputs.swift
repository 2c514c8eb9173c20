import Foundation
import Kernel
import Web

/// The fields and parameters of the desk's pages.
enum DeskInputs {
    static let account = Input.accountCode("code")
    /// With the value `accountPart`, it opens «Лицевой счёт» before an account is chosen.
    static let part: Input<String> = .raw("part", isTrimmed: true)
    static let accountPart: String = "account"
    static let amount = Input.raw("amount", isTrimmed: true)
    static let receipt = Input.raw("receipt", isTrimmed: true)
    /// The top-up that was just made.
    static let done = Input.identifier("done")
    static let day = Input.day("day")

    static let ofTopUp: any Inputs = amount.and(receipt, FormKey.token)
}
