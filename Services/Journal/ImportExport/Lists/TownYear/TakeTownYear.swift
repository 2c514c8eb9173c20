import Directory
import Foundation
import HTTPTypes
import Kernel
import Lists
import Messaging
import Postgres
import Web

/// How a school takes its municipality's year over.
struct TakeYearInputs: Inputs {
    let year: Input<Int> = TownYearForm.inputs.year
    let terms: Input<TemplatePart.Mode> = Input<TemplatePart.Mode>.choice(
        "terms", .tr("Terms"),
        among: [("replace", .replace, .tr("Take in place of the school's own")), ("skip", .skip, .tr("Do not take"))]
    ).or(.replace)
    let holidays: Input<TemplatePart.Mode> = Input<TemplatePart.Mode>.choice(
        "holidays", .tr("Holidays and moved days"),
        among: [
            ("add", .add, .tr("Add to the school's own")), ("replace", .replace, .tr("Take in place of the school's own")),
            ("skip", .skip, .tr("Do not take")),
        ]
    ).or(.add)
    /// Names the preview that the user has read.
    let seen: Input<UUID?> = Input.identifier("seen").optional
}

/// Handles a school's two answers to its municipality's year: taking it over, and keeping its own.
struct TakeTownYear: Sendable {
    /// Thrown to roll the change back when the user has not seen its outcome yet.
    private struct Unseen: Error {
        let preview: CopyPreview
    }

    static let inputs: TakeYearInputs = TakeYearInputs()

    let database: Database
    let outbox: Outbox

    /// Takes the year over if the form names the preview of exactly this outcome and version, and shows that preview otherwise.
    func take(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let (year, terms, holidays, seen) = try reader.read(Self.inputs.year, Self.inputs.terms, Self.inputs.holidays, Self.inputs.seen)
        let modes: [TemplatePart: TemplatePart.Mode] = [
            YearTemplate.termsPart: terms, YearTemplate.holidaysPart: holidays, YearTemplate.bellsPart: .skip,
        ]
        do {
            try await database.transaction { tx in
                let (school, offer) = try Self.offer(of: year, visit, in: tx)
                let target: TemplateTarget = TemplateTarget(
                    school, modes: modes, by: visit.viewer.personID, at: visit.now, isPreview: seen == nil, outbox: outbox)
                let outcomes: [TemplateOutcome] = try YearTemplate(offer, withTerms: terms != .skip).apply(to: target, in: tx)
                let preview: CopyPreview = CopyPreview(
                    outcomes, from: .derived(from: offer.municipality, "\(year) \(offer.version)"), button: visit.tr("Take the dates over"),
                    visit)
                guard let seen, seen.text == preview.seen else { throw Unseen(preview: preview) }
                try offer.noteAnswer(of: school.id, on: visit.today, in: tx)
            }
        } catch let unseen as Unseen {
            let form: FormRenderer = FormRenderer(for: visit, typed: reader.form)
            // A form that is sent twice finds nothing left to change, which its preview says.
            let isOutdated: Bool = seen != nil && unseen.preview.seen != nil
            return .page(try await OfferedYearPage(for: visit, form, database, preview: unseen.preview, isOutdated: isOutdated), .ok)
        }
        return .seeOther(TownYearStanding.address(try visit.uuid("school"), year: year, saved: 1))
    }

    /// Records that the school leaves its calendar as it is, unless the year has changed since its page was shown.
    func keepOwn(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let (year, version) = try reader.read(TownYearForm.inputs.year, TownYearForm.inputs.version)
        let isCurrent: Bool = try await database.transaction { tx in
            let (school, offer) = try Self.offer(of: year, visit, in: tx)
            guard offer.version == version else { return false }
            try offer.noteAnswer(of: school.id, on: visit.today, in: tx)
            return true
        }
        guard isCurrent else {
            return .page(
                try await OfferedYearPage(for: visit, FormRenderer(for: visit, typed: reader.form), database, isOutdated: true), .conflict)
        }
        return .seeOther(TownYearStanding.address(try visit.uuid("school"), year: year, saved: 1))
    }

    private static func offer(of year: Int, _ visit: Visit, in tx: borrowing Transaction) throws -> (SchoolRecord, TownYear) {
        guard let school: SchoolRecord = try Directory.school(try visit.uuid("school"), in: tx), let town: UUID = school.municipalityID,
            TownYear.openYears(on: visit.today).contains(year)
        else { throw Problem.notFound }
        let offer: TownYear = try TownYear.of(town, year: year, in: tx)
        guard offer.version > 0 else { throw Problem.notFound }
        return (school, offer)
    }
}

extension YearTemplate {
    /// - Parameter withTerms: false for a school that keeps its own terms, which then do not stop it from taking the holidays.
    init(_ offer: TownYear, withTerms: Bool) {
        self.init(
            terms: withTerms ? offer.dates.terms.map(\.stored) : [],
            unusualDays: offer.dates.days.reduce(into: [:]) { $0[$1.day] = SchoolCalendar.UnusualDay(worksAs: $1.worksAs, name: $1.name) },
            breaks: offer.dates.breaks.map { Break(days: $0.first...$0.last, grades: $0.grades) }, withdrawn: offer.withdrawn)
    }
}
