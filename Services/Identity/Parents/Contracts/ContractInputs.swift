import Foundation
import Kernel
import Web

/// The fields in which a signature is entered and a PIN is chosen.
enum ContractInputs {
    static let guardian = Input.identifier("guardian", .tr("Who has signed"))
        .explained(.tr(EnterSignature.Refused.notGuardian.text))
    static let signedOn = Input.day("signed", .tr("Signed on")).explained(.tr("Write the day of the signature."))
    static let pin = Input.raw("pin", isTrimmed: true)
    static let repeatedPin = Input.raw("repeated", isTrimmed: true)
    static let done = Input.raw("done")
}
