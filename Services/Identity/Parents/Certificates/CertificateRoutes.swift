import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// «Сертификат» of a child: the e-mail for access, the consents, what applications need, and the certificate itself (ID-36 to ID-39).
struct CertificateRoutes: Sendable {
    private struct ParticularsInputs: Inputs {
        let items: [Input<String>] = Particulars.Item.allCases.map(\.input)
    }

    private static let done = Input.raw("done")
    private static let back = Input.raw("back")
    private static let password = Input.raw("password")

    let cabinet: Cabinet
    let pages: Pages

    func add(to book: inout RouteBook) {
        let child = RouteSubject.child(parameter: "child")
        book.page("/identity/children/{child}/certificate", .keepParticulars, about: child, inputs: Self.done) { visit in
            try await page(visit, done: visit.query(Self.done) == nil ? nil : visit.tr("Your details are saved."))
        }
        book.get("/identity/children/{child}/certificate/part", .keepParticulars, about: child) { visit in
            let text = pages.render(try await page(visit), template: "certificates/part", language: visit.language)
            return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
        }
        book.form(
            "/identity/children/{child}/certificate/particulars", .keepParticulars, about: child,
            inputs: ParticularsInputs().and(Self.back).conditional,
            again: { visit, errors in try await page(visit, typed: visit.formReader(), errors: errors) }
        ) { visit in
            let form = try await visit.formReader()
            let (id, viewer, now) = (try visit.uuid("child"), visit.viewer.personID, visit.now)
            let particulars: Particulars
            do {
                particulars = try Particulars { form[$0.input] }
            } catch let error as Particulars.TooLong {
                throw FieldErrors([error.item.rawValue: visit.tr("Use at most %@ characters.", Particulars.most)])
            }
            // The form of the family's one page says `back`. It has no address, which is chosen on that page, and it tells who sees the data.
            let (isOfOnePage, outbox) = (form.has(Self.back), cabinet.outbox)
            try await cabinet.database.transaction { transaction in
                var values = particulars.values
                if isOfOnePage { values[.address] = try Particulars.read(guardian: viewer, child: id, in: transaction)[.address] }
                try ParticularsFacts.save(Particulars(values: values), guardian: viewer, child: id, now: now, in: transaction, outbox)
                if isOfOnePage { try ParticularsFacts.showToKeeper(guardian: viewer, child: id, in: transaction) }
            }
            if isOfOnePage { return .seeOther(Routes.address("/journal/children/{child}/certificate", id, query: ["saved": "1"])) }
            return .seeOther(Routes.address("/identity/children/{child}/certificate", id, query: ["done": "1"]))
        }
        book.form(
            "/identity/children/{child}/certificate", .keepParticulars, about: child, inputs: Self.password,
            again: { visit, errors in try await page(visit, errors: errors) }
        ) { visit in try await sheet(visit) }
    }

    private func sheet(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("child")
        let command = PrintCertificate(
            guardianID: visit.viewer.personID, sessionID: visit.viewer.sessionID,
            password: try await visit.formReader()[Self.password] ?? "", now: visit.now)
        let printed: PrintCertificate.Printed
        do {
            printed = try await command.run(cabinet.database, cabinet.outbox, cabinet.bench, cabinet.common)
        } catch let refused as ProfileRefused {
            throw FieldErrors(refused.fields.mapValues(visit.sentence))
        } catch is HashingBusy {
            throw Problem(.serviceUnavailable, "Too many people are signing in. Try again in a minute.")
        }
        guard let card = try await cabinet.database.read({ try PersonCard.read(id, in: $0) }) else { throw Problem.notFound }
        let read = try await reading(visit)
        return .page(
            CertificateSheetPage(
                title: visit.tr("Certificate"), child: id, number: read.number ?? "", state: read.number.map { _ in (read.state ?? .issued).words(visit) },
                lastDay: read.number == nil ? nil : card.birthDate.map { visit.format.date(RegisterCertificate.lastDay(born: $0), thisYear: 0) },
                pupil: card.name.full,
                birthDate: card.birthDate.map { visit.format.date($0, thisYear: 0) },
                school: [card.className?.description, card.schoolName].compactMap(\.self).joined(separator: ", "),
                representative: read.representative, isRepresentative: read.isRepresentative, address: cabinet.publicAddress,
                login: printed.login, password: printed.password,
                date: visit.format.date(visit.today, thisYear: 0))
        ).with(.cacheControl, "no-store")
    }

    private func reading(_ visit: Visit) async throws -> CertificatePage.Reading {
        let (id, viewer) = (try visit.uuid("child"), visit.viewer.personID)
        let (reader, today) = (visit.viewer, visit.today)
        let read = try await cabinet.database.read { transaction -> CertificatePage.Reading? in
            guard let record = try Directory.child(id, in: transaction), let name = record.name else { return nil }
            let answers = try Directory.decide(reader, .representChild, about: .child(id), on: today, in: transaction) == .allowed
            let consent = try ConsentsOf.read(answers ? id : viewer, in: transaction).first { $0.purpose == .personalData }
            let particulars = try Particulars.read(guardian: viewer, child: id, in: transaction)
            return try transaction.record(
                """
                select p.surname, p.given_name, p.patronymic, coalesce(c.new_email, c.email) as email,
                    coalesce(c.email_confirmed and c.new_email is null, false) as email_confirmed,
                    case when a.child_id is null then (select number from certificate where child_id = \(id)) else a.number end as number,
                    a.state
                from person p left join contact c on c.person_id = p.id left join certificate_account a on a.child_id = \(id)
                where p.id = \(viewer)
                """
            ) { row in
                try CertificatePage.Reading(
                    child: id, name: name.full, accent: record.accent.rawValue, number: row["number"],
                    state: row["state", as: String?.self].flatMap(CertificateState.init), representative: row.name().full,
                    isRepresentative: answers, email: row["email"], isEmailConfirmed: row["email_confirmed"], consent: consent?.state,
                    consents: answers ? Routes.address("/identity/children/{child}/consents", id) : "/identity/profile/consents",
                    particulars: particulars)
            }
        }
        guard let read else { throw Problem.notFound }
        return read
    }

    private func page(
        _ visit: Visit, done: String? = nil, typed: FormReader? = nil, errors: FieldErrors = FieldErrors()
    ) async throws -> CertificatePage {
        CertificatePage(visit, try await reading(visit), done: done, typed: typed, errors: errors)
    }
}
