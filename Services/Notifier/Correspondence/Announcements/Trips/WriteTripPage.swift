import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Where a trip is made or changed. Only its name, place and date have no default.
struct WriteTripPage: Page {
    static let template = "trips/write"
    let title: String
    let section = "announcements"
    /// The other kinds; nil when a trip is changed.
    let kinds: LinkRow?
    /// The address of the trip that is changed.
    let trip: String?
    /// Where the form goes.
    let address: String
    /// The author's only class.
    let onlyClass: String?
    let classes: [WriteAnnouncementPage.Box]
    let wrongClasses: String?
    let headline: Field
    let destination: Field
    let from: Field
    let leavesAt: Field
    let returnsAt: Field
    let deadline: Field
    /// Nil where no school of the author keeps accounts.
    let price: Field?
    let offersMeals: Bool
    let cancelsMeals: Bool
    let asksContact: Bool
    let until: Field
    let notes: Field
    let consent: Field
    let isUnfolded: Bool
    /// The place as it is stored, while the page asks whether its new text is a correction.
    let formerPlace: String?
    let newPlace: String?
}

extension WriteTripPage {
    private struct Choices: Sendable {
        var trip: Trip?
        var classes: [ClassRecord] = []
        /// The classes that the author leads himself.
        var own: [UUID] = []
        var schools: [SchoolRecord] = []

        init(changing id: UUID?, for visit: Visit, in tx: borrowing Transaction) throws {
            if let id {
                guard let found = try Trip.one(id, in: tx),
                    try TripStaff(visit.viewer, of: found, in: tx)?.leads == true
                else { throw Problem.notFound }
                guard found.mayEdit(at: visit.now) else { throw Problem.tripIsOver }
                trip = found
                visit.shows(school: found.announcement.schoolID)
                schools = try Directory.schools([found.announcement.schoolID], in: tx)
            } else {
                classes = try AnnouncementPlaces(of: visit.viewer, in: tx).classes
                own = try Directory.places(of: visit.viewer, .writeAnnouncements, in: tx).compactMap(\.classID)
                schools = try Directory.schools(classes.map(\.schoolID).withoutRepeats, in: tx)
            }
        }

        func has(_ module: ConnectedModules.Module) -> Bool {
            schools.contains { ConnectedModules($0.modules).has(module) }
        }

        func boxes(ticking chosen: [UUID]) -> [WriteAnnouncementPage.Box] {
            classes.map { one in
                let school: String? = schools.count > 1 ? schools.first { $0.id == one.schoolID }?.name : nil
                return WriteAnnouncementPage.Box(
                    id: "class-\(one.id.text)", value: one.id.text,
                    title: [one.name.text, school].compactMap(\.self).joined(separator: ", "),
                    isTicked: chosen.contains(one.id))
            }
        }
    }

    init(changing id: UUID? = nil, for visit: Visit, _ database: Database, errors: FieldErrors? = nil, isSecondStep: Bool = false)
        async throws
    {
        let form: FormRenderer =
            try await isSecondStep ? FormRenderer(for: visit, typed: visit.formReader().form) : FormRenderer(for: visit, errors: errors)
        let inputs: TripInputs = WriteTrip.inputs
        let choices: Choices = try await database.read { try Choices(changing: id, for: visit, in: $0) }
        let plan: TripPlan? = choices.trip?.plan
        let price: Money? = plan.flatMap { $0.price > .zero ? $0.price : nil }
        let until: Day? = plan.flatMap { $0.until > $0.from ? $0.until : nil }
        // The usual deadline stays empty, so that it follows a new date.
        let deadline: Day? = choices.trip.flatMap { trip in
            let usual: Day = TripDraft.usualDeadline(before: trip.plan.from, today: trip.zone.day(of: visit.now))
            return trip.deadline == usual ? nil : trip.deadline
        }
        let chosen: [UUID] = form.reader.map { $0[inputs.classes] ?? [] } ?? Array(choices.own.prefix(1))
        let folded: [String] = [inputs.until.name, inputs.notes.name, inputs.consent.name]
        self.init(
            title: id == nil ? visit.tr("New trip or event") : visit.tr("Change the trip"),
            kinds: id == nil ? visit.kindTabs(.trip) : nil, trip: id.map(AnnouncementKind.trip.address(of:)),
            address: id.map(AnnouncementKind.trip.address(of:)) ?? "/notifier/trips",
            onlyClass: choices.classes.count == 1 ? choices.classes.first?.name.text : nil,
            classes: choices.classes.count > 1 ? choices.boxes(ticking: chosen) : [],
            wrongClasses: form.errors[inputs.classes],
            headline: form.field(inputs.headline, choices.trip?.announcement.title),
            destination: form.field(inputs.destination, plan?.destination), from: form.field(inputs.from, plan?.from),
            leavesAt: form.field(inputs.leavesAt, plan?.leavesAt ?? TimeOfDay(hour: 9, minute: 0)),
            returnsAt: form.field(inputs.returnsAt, plan?.returnsAt ?? TimeOfDay(hour: 14, minute: 0)),
            deadline: form.field(inputs.deadline, deadline, hint: visit.tr("If empty: two days before the trip.")),
            price: choices.has(.wallet) || price != nil ? form.field(inputs.price, price) : nil,
            offersMeals: choices.has(.canteen),
            cancelsMeals: form.reader?.has(inputs.cancelsMeals) ?? plan?.cancelsMeals ?? false,
            asksContact: form.reader?.has(inputs.asksContact) ?? plan?.asksContact ?? false,
            until: form.field(inputs.until, until), notes: form.field(inputs.notes, plan?.notes),
            consent: form.field(inputs.consent, plan?.consent ?? visit.readyConsent),
            isUnfolded: until != nil || folded.contains { form.errors[$0] != nil },
            formerPlace: isSecondStep ? plan?.destination : nil, newPlace: isSecondStep ? form.text(inputs.destination) : nil)
    }
}
