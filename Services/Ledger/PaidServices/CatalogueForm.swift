import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Entering a service, changing its price and terms, closing it; from the forms or by a program (ID-35).
struct CatalogueForm {
    static let inputs = CatalogueInputs()

    let database: Database
    let outbox: Outbox

    func offer(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let form = try await visit.formReader()
        var wrong = FieldErrors()
        let title = form.read(Self.inputs.title, noting: &wrong)
        let provider = form.read(Self.inputs.provider, noting: &wrong)
        let rhythm = form.read(Self.inputs.rhythm, noting: &wrong)
        let price = form.read(Self.inputs.price, noting: &wrong)
        let from = form.read(Self.inputs.from, noting: &wrong)
        let isPaidInHolidays: Bool? = form.read(Self.inputs.isPaidInHolidays, noting: &wrong)
        let rest = try await terms(form, school, from: from, visit, &wrong)
        try wrong.throwIfAny()
        guard let title, let provider, let rhythm, let price, let from, let rest else { return .noContent }
        let offer = OfferService(
            id: try await FormKey.service.of(form.form, school: school, visit, database), school: school,
            provider: provider, title: title,
            about: rest.about,
            terms: ServiceTerms(
                rhythm: rhythm, from: from, until: rest.until, holidaysPaidFrom: isPaidInHolidays == true ? from : nil),
            price: price, places: rest.places,
            audience: rest.audience, by: visit.viewer.personID)
        do {
            try await database.once { try offer.run(in: $0, at: visit.now) }
        } catch let refusal as ServiceRefused {
            throw try Self.errors(refusal, visit)
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/services/{service}", school, offer.id))
    }

    func changePrice(_ visit: Visit) async throws -> Answer {
        let price = try await visit.formReader().read(Self.inputs.price)
        let change = ChangePrice(
            service: try visit.uuid("service"), school: try visit.uuid("school"), price: price, by: visit.viewer.personID)
        do {
            try await database.transaction { _ = try change.run(in: $0, at: visit.now) }
        } catch let refusal as ServiceRefused {
            throw try Self.errors(refusal, visit)
        }
        return try back(visit)
    }

    func changeTerms(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        var wrong = FieldErrors()
        let form: FormReader = try await visit.formReader()
        let isPaidInHolidays: Bool? = form.read(Self.inputs.isPaidInHolidays, noting: &wrong)
        let rest = try await terms(form, school, from: nil, visit, &wrong)
        try wrong.throwIfAny()
        guard let rest else { return .noContent }
        let change = ChangeTerms(
            service: try visit.uuid("service"), school: school, about: rest.about, until: rest.until, places: rest.places,
            audience: rest.audience, isPaidInHolidays: form.has(Self.inputs.isPaidInHolidays) ? isPaidInHolidays : nil)
        do {
            try await database.transaction { try change.run(in: $0, at: visit.now) }
        } catch let refusal as ServiceRefused {
            throw try Self.errors(refusal, visit)
        }
        return try back(visit)
    }

    func close(_ visit: Visit) async throws -> Answer {
        let close = CloseService(service: try visit.uuid("service"), school: try visit.uuid("school"), by: visit.viewer.personID)
        do {
            try await close.run(database, outbox, at: visit.now)
        } catch let refusal as ServiceRefused {
            throw try Self.errors(refusal, visit)
        }
        return try back(visit)
    }

    private func back(_ visit: Visit) throws -> Answer {
        .seeOther(
            Routes.address("/ledger/schools/{school}/services/{service}", try visit.parameter("school"), try visit.parameter("service")))
    }

    /// What both forms ask: the text, the end, places, grades and classes.
    private func terms(
        _ form: FormReader, _ school: UUID, from: Day?, _ visit: Visit, _ wrong: inout FieldErrors
    ) async throws -> (about: String, until: Day?, places: Int?, audience: ServiceAudience)? {
        let about = form.read(Self.inputs.about, noting: &wrong) ?? ""
        let until: Day? = form.read(Self.inputs.until, noting: &wrong)
        if let until, let from, until < from { wrong["until"] = visit.tr("The term ends before it begins.") }
        let places: Int? = form.read(Self.inputs.places, noting: &wrong)
        let text = form[Self.inputs.audience] ?? ""
        let audience = try await database.read { try $0.audience(text, of: school) }
        if audience == nil { wrong["audience"] = visit.tr("Write grades and classes of this school, for example 1–4, 7Б.") }
        return audience.map { (about, until, places, $0) }
    }

    private static func errors(_ refusal: ServiceRefused, _ visit: Visit) throws -> FieldErrors {
        switch refusal {
        case .termOutOfOrder: FieldErrors(["until": visit.tr("The term ends before today or before it begins.")])
        case .repeatedWithOtherContents:
            FieldErrors(["id": visit.tr("This form was already sent with other contents. Nothing was entered a second time.")])
        case .schoolClosed(let day): FieldErrors(["from": visit.nothingCharged(fromClosing: day)])
        case .noService: throw Problem.notFound
        case .incomplete, .notAnAmount, .noPlaces, .notByVisit, .dayOutOfReach: throw Problem.badRequest
        }
    }
}
