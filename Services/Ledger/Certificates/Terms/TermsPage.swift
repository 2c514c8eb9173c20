import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Where the authorised body sets a year's nominal, number of programmes, cap and rates, and the Regulation (SE-02, SE-06, SE-07).
struct TermsPage: Page {
    static let template = "certificate/terms"
    let title: String
    let section = "certificate-terms"
    let register: String
    /// Links to the viewer's registers, if there are several.
    let registers: LinkRow?
    /// Who keeps the certificates of a school that is no register; it then has no forms.
    let keptElsewhere: String?
    let saved: String?
    let year: Int
    let years: LinkRow
    let heading: String
    /// Sentences on what is reserved and paid, and on whether families see the cap as reached.
    let standing: [String]
    let moneyPath: String
    let address: String
    /// Why the year of a refused form cannot be set.
    let wrongYear: String?
    let fields: [Field]
    let rates: [Field]
    let regulationAddress: String
    let regulation: [Field]
}

extension TermsPage {
    static let year = Input.whole("year", in: 2000...2100)

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let id = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = TermsForm.inputs
        let allowed = TermsForm.years(for: visit)
        let asked = form.reader?[Self.year] ?? visit.query(Self.year)
        let shown = allowed.first { $0 == asked } ?? visit.today.year
        let read = try await database.read { tx in
            let school = try Directory.school(id, in: tx)
            return try (
                name: school?.name ?? "", keeper: KeptElsewhere(school, in: tx), terms: CertificateTerms.read(id, shown, in: tx),
                isCapReached: RegisterTerms.years(of: [id], in: tx)[id]?.first { $0.year == shown }?.isCapReached ?? false,
                regulation: Regulation.of(id, in: tx), all: Directory.schools(of: visit.viewer, .setCertificateTerms, in: tx)
            )
        }
        func address(of register: UUID, year: Int? = nil) -> String {
            Routes.address("/ledger/schools/{school}/certificate-terms", register, query: ["year": year])
        }
        let terms = read.terms
        title = visit.tr("Nominal and rates")
        register = read.name
        let links = read.all.map { LinkRow.Link($0.name, address(of: $0.id), isCurrent: $0.id == id) }
        registers = links.count > 1 ? LinkRow(visit.tr("Register of certificates"), links) : nil
        keptElsewhere = read.keeper?.text(for: visit)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        year = shown
        years = LinkRow(visit.tr("Year"), allowed.map { LinkRow.Link("\($0)", address(of: id, year: $0), isCurrent: $0 == shown) })
        heading = visit.tr("Terms of %@", shown)
        standing = [
            terms.used > .zero ? visit.tr("Reserved and paid so far: %@.", visit.money(terms.used)) : nil,
            terms.isNotedAsReached ? visit.tr("The limit is noted as reached on the page of entered certificates.") : nil,
            read.isCapReached ? visit.tr("Families now read that certificates cannot pay.") : nil,
        ].compactMap(\.self)
        moneyPath = Routes.address("/ledger/schools/{school}/certificate-money", id, query: ["year": shown])
        self.address = address(of: id)
        wrongYear = errors[inputs.year]
        fields = [
            form.field(inputs.nominal, terms.nominal), form.field(inputs.programmes, terms.programmes), form.field(inputs.cap, terms.cap),
        ]
        rates = CertificateRate.directions.map { form.field(inputs.rate.row($0), terms.rate(of: $0), label: Self.name(of: $0, visit)) }
        regulationAddress = Routes.address("/ledger/schools/{school}/certificate-terms/regulation", id)
        regulation = [
            form.field(RegulationForm.inputs.excerpt, read.regulation.excerpt),
            form.field(RegulationForm.inputs.contact, read.regulation.contact),
        ]
    }

    private static func name(of direction: String, _ visit: Visit) -> String {
        switch direction {
        case "technical": visit.tr("Technical")
        case "science": visit.tr("Natural science")
        case "arts": visit.tr("Arts")
        case "sport": visit.tr("Physical culture and sport")
        case "tourism": visit.tr("Tourism and local lore")
        case "social": visit.tr("Social and humanitarian")
        default: direction
        }
    }

    /// Leads from the menu to the reader's register; its page offers the others.
    static func lead(_ visit: Visit, _ database: Database) async throws -> Answer {
        let register: SchoolRecord = try await database.read { try visit.register(.setCertificateTerms, in: $0) }
        return .seeOther(Routes.address("/ledger/schools/{school}/certificate-terms", register.id))
    }
}
