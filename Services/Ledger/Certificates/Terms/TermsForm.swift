import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Saves a register's terms of this year or the next. A field that is not sent stays as it is; an empty one is taken back.
struct TermsForm {
    struct Fields: Inputs {
        let year = Input.whole("year", in: 2000...2100).checked(.tr("Terms are set for this year and the next.")) { year, visit in
            TermsForm.years(for: visit).contains(year)
        }
        let nominal = Input.sum(
            "nominal", .tr("Value for the whole year"), in: Money.zero...EnterCertificate.most,
            hint: .tr("Of each certificate. A lower one takes nothing from a child for whom money is reserved already.")
        ).optional
        let programmes = Input.whole(
            "programmes", .tr("Programmes paid by the budget"), in: 0...EnterCertificate.mostProgrammes,
            hint: .tr("How many free programmes a child may attend at a time. Leave it empty for no limit.")
        ).optional
        let cap = Input.sum(
            "cap", .tr("Cap of all certificates together"), in: Money.zero...Money.mostWritten,
            hint: .tr("A contract that does not fit under it is refused. Leave it empty for no cap.")
        ).optional
        /// The rate per hour, one input for each direction of study.
        let rate = Input.sum("rate-{row}", in: Money(kopecks: 1)...Money(roubles: 10_000)).optional
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    static func years(for visit: Visit) -> [Int] { [visit.today.year, visit.today.year + 1] }

    func save(_ visit: Visit) async throws -> Answer {
        let register = try visit.uuid("school")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        var errors = FieldErrors()
        let typedRates = CertificateRate.directions.map { ($0, reader.read(inputs.rate.row($0), noting: &errors)) }
        let (year, nominal, programmes, cap) = try reader.read(inputs.year, inputs.nominal, inputs.programmes, inputs.cap, besides: errors)
        do {
            try await database.transaction { [outbox] tx in
                try tx.requireRegister(register)
                let former = try CertificateTerms.locked(register, year, in: tx)
                let rates = typedRates.compactMap { direction, typed in
                    let perHour = reader.has(inputs.rate.row(direction)) ? typed : former.rate(of: direction)
                    return perHour.map { CertificateRate(direction: direction, perHour: $0) }
                }
                try SetTerms(
                    register: register, year: year, nominal: reader.has(inputs.nominal) ? nominal : former.nominal,
                    programmes: reader.has(inputs.programmes) ? programmes : former.programmes,
                    cap: reader.has(inputs.cap) ? cap : former.cap, rates: rates, by: visit.viewer.personID
                ).run(in: tx, outbox, at: visit.now)
            }
        } catch let low as SetTerms.CapIsTooLow {
            throw FieldErrors(inputs.cap, visit.tr("%@ is reserved and paid already: the cap cannot be lower.", visit.money(low.used)))
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/certificate-terms", register, query: ["year": year, "saved": 1]))
    }
}
