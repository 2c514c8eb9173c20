import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The routes by which a staff member records families' applications for alerts (AX-07).
struct ApplicationRoutes: Sendable {
    static let inputs = ApplicationInputs()
    let database: Database
    let offered: OfferedChannels

    func add(to book: inout RouteBook) {
        let database = database
        let offered = offered
        book.page("/notifier/applications", .managePeople, about: .anySchool, inputs: ApplicationsPage.query) {
            try await ApplicationsPage(for: $0, database, offered)
        }
        book.page("/notifier/applications/{person}", .managePeople, about: .anySchool) {
            try await ApplicationPage(for: $0, database, offered)
        }
        book.form(
            "/notifier/applications/{person}", .managePeople, about: .anySchool, inputs: Self.inputs,
            again: { try await ApplicationPage(for: $0, database, offered, errors: $1) }, { try await record($0) })
        book.post("/notifier/applications/{person}/end", .managePeople, about: .anySchool) { try await end($0) }
    }

    private func record(_ visit: Visit) async throws -> Answer {
        let person = try visit.uuid("person")
        let inputs = Self.inputs
        let (phone, email, day, on) = try await visit.formReader().read(inputs.phone, inputs.email, inputs.day, inputs.options)
        let isSilent: Bool = try await database.transaction { tx in
            let children: [UUID: [ChildRecord]] = try Applicants(for: visit, in: tx).children(of: [person], in: tx)
            guard let own = children[person], let offer = try ApplicationOffer.all(for: children, offered, on: visit.today, in: tx)[person]
            else { throw Problem.notFound }
            if email == nil, offer.options.contains(where: { $0.channel == .email && on.contains($0.value) }) {
                throw FieldErrors(inputs.email, visit.tr("Write the address, or untick the e-mails below."))
            }
            for school in Set(own.map(\.schoolID)).sorted() {
                let application = InformationApplication(personID: person, schoolID: school, email: email, phone: phone, day: day)
                try application.record(by: visit.viewer.personID, in: tx)
            }
            try AlertChoices.choose(
                offer.ticks.map { (child: $0.about, kind: $0.option.kind, channel: $0.option.channel, isOn: on.contains($0.option.value)) },
                for: person, in: tx)
            let isSilent: Bool = try offered.isLimited && offer.texts.chosen(in: AlertChoices(of: [person], in: tx)).isEmpty
            // A merging can be heard before the rights that it has ended.
            try WhenAccountsMerge.passOn(from: person, in: tx)
            return isSilent
        }
        return .seeOther(isSilent ? "/notifier/applications?done=no-sms" : "/notifier/applications?done=1")
    }

    private func end(_ visit: Visit) async throws -> Answer {
        let person = try visit.uuid("person")
        try await database.transaction { tx in
            let applicants = try Applicants(for: visit, in: tx)
            guard try !applicants.children(of: [person], in: tx).isEmpty else { throw Problem.notFound }
            try InformationApplication.end(of: person, at: applicants.schools, in: tx)
        }
        return .seeOther("/notifier/applications?done=end")
    }
}
