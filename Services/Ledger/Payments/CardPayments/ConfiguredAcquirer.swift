import Configuration
import Foundation
import Logging
import Service

/// The acquirer that the configuration names, ready to be asked.
enum ConfiguredAcquirer {
    /// What the operator has to put right.
    struct Misconfigured: Error, Equatable, CustomStringConvertible {
        let description: String
    }

    static let settings: [Setting] = [
        Setting("acquirer.shop", "number of the shop at ЮKassa; it takes the payments of schools without a shop of their own"),
        Setting("acquirer.secret", "secret key of the shop", isSecret: true),
        Setting("acquirer.address", "where ЮKassa's API v3 is", default: "https://api.yookassa.ru/v3"),
        Setting(
            "acquirer.capturesAtOnce", "whether money is taken at once; else it is held on the card until the account was looked at",
            .flag, default: "true"),
        Setting(
            "acquirer.isTrial", "whether this installation is a trial: test shops are accepted, and pages say so", .flag,
            default: "false"),
        Setting(
            "secrets.key", "any long random text: it seals the secrets of schools' shops; without it they have none",
            isSecret: true),
        Setting("secrets.previousKey", "what secrets.key was before it was rotated", isSecret: true),
    ]

    /// - Returns: nil when no cards are wanted.
    /// - Throws: ``Misconfigured``.
    static func open(_ configuration: ConfigReader) throws(Misconfigured) -> YooKassa? {
        let shop = (configuration.string(forKey: "acquirer.shop") ?? "").trimmed
        let secret = (configuration.string(forKey: "acquirer.secret", isSecret: true) ?? "").trimmed
        if shop.isEmpty, secret.isEmpty { return nil }
        guard !shop.isEmpty else { throw Misconfigured(description: "acquirer.secret is given, acquirer.shop is not") }
        guard !secret.isEmpty else { throw Misconfigured(description: "acquirer.shop is given, acquirer.secret is not") }
        // The header of HTTP Basic parts the two by the first colon.
        guard !shop.contains(":") else { throw Misconfigured(description: "acquirer.shop is a number, not «\(shop)»") }
        return YooKassa(
            address: try address(configuration), shop: shop, secret: secret,
            capturesAtOnce: configuration.bool(forKey: "acquirer.capturesAtOnce", default: true))
    }

    private static func address(_ configuration: ConfigReader) throws(Misconfigured) -> String {
        var address = (configuration.string(forKey: "acquirer.address") ?? "").trimmed
        while address.hasSuffix("/") { address.removeLast() }
        guard let parts = URLComponents(string: address), let host = parts.host, !host.isEmpty, parts.query == nil,
            parts.scheme == "https" || parts.scheme == "http" && ["127.0.0.1", "localhost", "[::1]", "::1"].contains(host)
        else {
            throw Misconfigured(
                description: "acquirer.address must be an https address, or http on this machine, not «\(address)»: the secret goes there")
        }
        return address
    }

    /// The installation's shop and the way to those of schools.
    ///
    /// - Returns: nil when there can be neither.
    static func shops(_ configuration: ConfigReader) throws(Misconfigured) -> CardShops? {
        let own: YooKassa? = try open(configuration)
        let key: String = configuration.string(forKey: "secrets.key", isSecret: true) ?? ""
        guard own != nil || !key.isEmpty else { return nil }
        let address: String = try address(configuration)
        let capturesAtOnce: Bool = configuration.bool(forKey: "acquirer.capturesAtOnce", default: true)
        let previousKey: String = configuration.string(forKey: "secrets.previousKey", isSecret: true) ?? ""
        return CardShops(
            installation: own.map { CardShop(number: $0.shop, acquirer: $0, isInstallations: true) },
            secrets: key.isEmpty ? nil : ShopSecrets(key: key, previousKey: previousKey),
            isTrial: configuration.bool(forKey: "acquirer.isTrial", default: false),
            connect: { YooKassa(address: address, shop: $0, secret: $1, capturesAtOnce: capturesAtOnce) })
    }

    /// The same for serving: what is wrong is said in the log and by `check`, and the other ways to pay stay open.
    static func shopsOrSay(_ parts: Parts) -> CardShops? {
        do {
            return try shops(parts.configuration)
        } catch {
            parts.logger.error("bank cards are not taken", metadata: ["error": "\(error)"])
            return nil
        }
    }

    /// For `check`.
    static func check(_ parts: Parts) -> ReadinessCheck {
        ReadinessCheck("acquirer") {
            _ = try shops(parts.configuration)
            guard let acquirer = try open(parts.configuration) else { return "no shop for all schools: acquirer.shop is not given" }
            guard parts.publicAddress.hasPrefix("https://") else {
                throw Misconfigured(description: "notifications come to an https address only; http.publicAddress is \(parts.publicAddress)")
            }
            return "shop \(acquirer.shop) at \(acquirer.address)"
        }
    }
}
