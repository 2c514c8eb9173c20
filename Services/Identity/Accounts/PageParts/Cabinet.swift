import Configuration
import Logging
import Messaging
import Postgres
import Service

/// What Identity's pages work with.
struct Cabinet: Sendable {
    let database: Database
    let outbox: Outbox
    let publicAddress: String
    /// The payment agent of printed contracts (SC-08).
    let agent: String
    let bench = HashingBench()
    let common = CommonPasswords()
    let signer: TokenSigner
    /// Where people may sign in instead of here; nil for nowhere.
    let portal: (any Portal)?
    /// By which numbers the portal's people are known; nil while the installation has no key for them.
    let snils: SnilsBook?
    let logger: Logger
    let box: SecretBox
    var letters: AccessLetters { AccessLetters(outbox: outbox, publicAddress: publicAddress) }

    static let standardAgent = "оператор системы «Звонок»"

    init(_ parts: Parts) {
        database = parts.database
        outbox = parts.outbox
        publicAddress = parts.publicAddress
        agent = parts.configuration.string(forKey: "contract.agent") ?? Self.standardAgent
        signer = TokenSigner(SigningKeys(parts.database, parts.outbox))
        portal = ConfiguredPortal.openOrSay(parts)
        snils = PortalSettings.book(parts.configuration)
        logger = parts.logger
        box = SecretBox(parts.configuration)
    }
}
