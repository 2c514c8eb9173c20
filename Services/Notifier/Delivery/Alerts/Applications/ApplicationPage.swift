import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form in which a staff member records a family's paper application for alerts (AX-07).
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
    /// Says that the school limits the kinds of SMS; nil where no limit applies.
    let limitNote: String?
    /// The dialog that ends the application; nil while there is none.
    let end: Confirmation?
}

extension ApplicationPage {
    init(for visit: Visit, _ database: Database, _ offered: OfferedChannels, errors: FieldErrors = FieldErrors()) async throws {
        let person = try visit.uuid("person")
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = ApplicationRoutes.inputs
        let today = visit.today
        let read = try await database.read {
            tx -> (children: [ChildRecord], known: InformationApplication?, people: Correspondents, choices: AlertChoices) in
            let applicants = try Applicants(for: visit, in: tx)
            guard let children = try applicants.children(of: [person], in: tx)[person] else { throw Problem.notFound }
            let schools = Set(children.map(\.schoolID))
            if schools.count == 1 { schools.forEach(visit.shows) }
            return (
                children, try InformationApplication.of([person], at: schools, in: tx).first,
                try Correspondents(of: [person], at: schools, on: today, in: tx), try AlertChoices(of: [person], in: tx)
            )
        }
        let on = form.reader?[inputs.options]
        let offers: [UUID: ApplicationOffer] = try await database.read {
            try ApplicationOffer.all(for: [person: read.children], offered, on: today, in: $0)
        }
        guard let offer = offers[person] else { throw Problem.notFound }
        func isOn(_ option: ApplicationOption) -> Bool {
            on?.contains(option.value) ?? offer.isTicked(option, read.choices, isFirst: read.known == nil)
        }
        func title(_ option: ApplicationOption) -> String {
            let note: String = offer.isPartial(option) ? " (\(visit.tr("not for every child")))" : ""
            return "\(visit.name(of: option.kind, among: offer.texts.offeredKinds)), \(offered.name(of: option.channel, visit))\(note)"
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
            wishes: offer.options.map { option in
                Box(
                    id: "on-\(option.kind.rawValue)-\(option.channel.rawValue)", value: option.value,
                    title: title(option), isTicked: isOn(option))
            }, wrongWishes: errors[inputs.options],
            limitNote: offered.isLimited
                ? visit.tr("What is not listed for %@ is not sent that way. The system's operator can allow more.", offered.gateway) : nil,
            end: read.known == nil
                ? nil
                : Confirmation(
                    id: "end", button: visit.tr("End the application"), heading: visit.tr("End the application?"),
                    sentence: visit.tr("This telephone and address are forgotten. What the parent has chosen in their account stays."),
                    action: Routes.address("/notifier/applications/{person}/end", person), decision: visit.tr("End it")))
    }
}
