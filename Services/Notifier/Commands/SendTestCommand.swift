import ArgumentParser
import Foundation
import Kernel
import Mail
import Service
import Web

/// `notifier send-test ADDRESS`: one letter with the envelope, headers and signature of all others, and the relay's answer to it.
struct SendTestCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "send-test", abstract: "Send one test letter and show what the mail server answers.",
        discussion: "It passes the queue by, so it goes also while letters pause or the daily quota is used up.")

    @OptionGroup var options: ServiceOptions
    @Argument(help: "Where the letter goes.") var address: String

    func run() async throws {
        guard let address = EmailAddress(address) else { throw ValidationError("«\(address)» is no address like name@example.org") }
        let trial = try await withParts(of: NotifierService.self, options, needsPages: true) { try await Self.send(to: address, $0) }
        for line in trial.lines { print(line) }
        if !trial.isTaken { throw ExitCode.failure }
    }

    static func send(to address: EmailAddress, _ parts: Parts) async throws -> (lines: [String], isTaken: Bool) {
        guard let settings = MailSettings(parts.configuration), let delivery = LetterDelivery(parts, connections: 1) else {
            throw ValidationError("mail.url is not configured")
        }
        let id = UUID.v7()
        let words = Words(catalogue: parts.pages.catalogue, language: .russian, zone: parts.zone)
        let text = words.tr("This e-mail checks that the school's mail arrives. There is no need to answer it.")
        let letter = delivery.letter(
            QueuedLetter(
                id: id, personID: id, kind: .access, email: address.text, subject: words.tr("A test e-mail"), text: text,
                html: "<p>\(text)</p>", name: "test.\(id.text)"), at: Date())
        let signature = settings.fault ?? (settings.key == nil ? "none: mail.dkimKey is not given" : "DKIM for \(letter.from.domain)")
        let lines = [
            "MAIL FROM: \(letter.returnPath ?? letter.from.address)", "RCPT TO:   \(letter.to.address)", "signature: \(signature)",
        ]
        do {
            return (lines + ["the mail server took the letter: \(try await delivery.mailer.send(letter))"], true)
        } catch let failure as MailFailure {
            let mayBeReturns = settings.returnAddress != nil && MailDiagnosis("\(failure)") == .sender
            let advice = "MAIL FROM comes from mail.returns; a relay that allows only its own login there needs that setting empty"
            return (lines + ["\(failure)"] + (mayBeReturns ? [advice] : []), false)
        }
    }
}
