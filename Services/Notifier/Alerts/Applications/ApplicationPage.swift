import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One family's application, as the responsible employee writes it down from the paper (AX-07).
struct ApplicationPage: Page {
    struct Box: Encodable, Sendable, Equatable {
        let id: String
        let value: String
        let title: String
        let isTicked: Bool
    }

    static let template = "applications/show"
    let title: String
    let section = "messages"
    let person: String
    let children: String
    let address: String
    let phone: Field
    let email: Field
    let day: Field
    let wishes: [Box]
    let wrongWishes: String?
    /// For an application that stands.
    let end: Confirmation?
}

/// What an application can switch on, and by which ways this installation has.
struct ApplicationWish: Sendable, Equatable {
    let kind: AlertKind
    let channel: AlertChannel

    var value: String { "\(kind.rawValue) \(channel.rawValue)" }

    static func all(by channels: [AlertChannel]) -> [ApplicationWish] {
        [AlertKind.passages, .meals].flatMap { kind in
            channels.filter { $0 != .push }.map { ApplicationWish(kind: kind, channel: $0) }
        }
    }
}

extension ApplicationPage {
    init(for visit: Visit, _ database: Database, _ offered: OfferedChannels, wrong: FieldErrors = FieldErrors()) async throws {
        let person = try visit.uuid("person")
        let (form, inputs) = (try await FormRenderer(for: visit, errors: wrong), ApplicationRoutes.inputs)
        let today = visit.today
        let read = try await database.read {
            tx -> (children: [ChildRecord], known: InformationApplication?, people: Correspondents, choices: AlertChoices) in
            guard let children = try Applicants(for: visit, in: tx).children[person] else { throw Problem.notFound }
            let schools = Set(children.map(\.schoolID))
            return (
                children, try InformationApplication.of([person], at: schools, in: tx).first,
                try Correspondents(of: [person], at: schools, on: today, in: tx), try AlertChoices(of: [person], in: tx)
            )
        }
        let on = form.reader?[inputs.wishes]
        func isOn(_ wish: ApplicationWish) -> Bool {
            if let on { return on.contains(wish.value) }
            // Entry and exit are what one applies for.
            guard read.known != nil else { return wish.kind == .passages }
            return read.children.contains { read.choices.isOn(wish.kind, by: wish.channel, for: person, about: $0.id) }
        }
        let address = Routes.address("/notifier/applications/{person}", person)
        self.init(
            title: visit.tr("Application to be informed"), person: read.people.name(person, visit),
            children: read.children.compactMap { child in
                child.name.map { [$0.listed, child.className?.text].compactMap(\.self).joined(separator: ", ") }
            }
            .joined(separator: "; "), address: address,
            phone: form.field(inputs.phone, read.known?.phone), email: form.field(inputs.email, read.known?.email),
            day: form.field(inputs.day, read.known?.day ?? today),
            wishes: ApplicationWish.all(by: offered.all).map { wish in
                Box(
                    id: "on-\(wish.kind.rawValue)-\(wish.channel.rawValue)", value: wish.value,
                    title: "\(visit.name(of: wish.kind)), \(offered.name(of: wish.channel, visit))", isTicked: isOn(wish))
            }, wrongWishes: wrong[inputs.wishes],
            end: read.known == nil
                ? nil
                : Confirmation(
                    id: "end", button: visit.tr("End the application"), heading: visit.tr("End the application?"),
                    sentence: visit.tr("This telephone and address are forgotten. What the parent has chosen in the cabinet stays."),
                    action: Routes.address("/notifier/applications/{person}/end", person), decision: visit.tr("End it")))
    }
}
