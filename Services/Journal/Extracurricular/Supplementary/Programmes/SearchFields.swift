import Foundation
import JournalCore
import Kernel
import Web

/// The navigator's search form: the search read from the URL's query, and the fields that show it (SE-08, DO-2).
struct SearchFields: Sendable {
    struct Query: Inputs {
        let words = Input.line("q", .tr("What to look for"), maximumLength: 200).assisted(type: "search").or("")
        let direction = Input.choice("direction", .tr("Field of study"), of: Programme.Direction.allCases)
        let municipality = Input.storedName("municipality", .tr("Municipality"))
        let within = Input<Int>.choice(
            "within", .tr("From your preferred address"), among: SearchFields.distances.map { ("\($0)", $0, nil) })
        let weekday = Input.whole("weekday", .tr("Weekday"), in: 1...7)
        let from = Input.time("from", .tr("Not earlier than")).optional
        let until = Input.time("until", .tr("Ends by")).optional
        let payment = Input.choice("payment", .tr("Payment"), of: Programme.Payment.allCases)
        let hasFreePlaces = Input<Bool>.choice("places", .tr("Places"), among: [("free", true, nil)]).or(false)
        let forSpecialNeeds = Input<Bool>.choice("needs", .tr("Special needs"), among: [("special", true, nil)]).or(false)
    }

    static let inputs = Query()
    /// The search radii that a family can choose, in kilometres.
    static let distances = [1, 3, 5, 10, 25]

    let search: ProgrammeSearch
    let line: Field
    let fields: [Field]
    /// Whether anything but words is asked for.
    let isNarrowed: Bool

    /// Reads the search from the request's query.
    ///
    /// - Parameters:
    ///   - born: the chosen child's birthday, if known.
    ///   - municipalities: the municipalities to offer in the filter.
    init(_ visit: Visit, born: Day?, near: Coordinates?, municipalities: [String]) {
        let inputs = Self.inputs
        var search = ProgrammeSearch()
        search.words = visit.query(inputs.words) ?? ""
        search.direction = visit.query(inputs.direction)
        search.born = born
        search.municipality = visit.query(inputs.municipality)
        search.near = near
        search.within = near == nil ? nil : visit.query(inputs.within)
        search.weekday = visit.query(inputs.weekday)
        search.from = visit.query(inputs.from)
        search.until = visit.query(inputs.until)
        search.payment = visit.query(inputs.payment)
        search.hasFreePlaces = visit.isAsked(inputs.hasFreePlaces)
        search.forSpecialNeeds = visit.isAsked(inputs.forSpecialNeeds)
        self.search = search
        line = Self.line(visit, placeholder: .tr("Chess, robots, dance"))
        var words = ProgrammeSearch()
        (words.words, words.born, words.near) = (search.words, search.born, search.near)
        isNarrowed = search != words
        var fields = [Self.direction(search.direction, visit), Self.municipality(search.municipality, municipalities, visit)]
        if near != nil { fields.append(Self.within(search.within, visit)) }
        self.fields = fields + Self.others(search, visit)
    }

    /// Returns the field for the search words, with an error when the text is too long.
    static func line(_ visit: Visit, placeholder: Phrase? = nil) -> Field {
        let reader = visit.queryReader
        var errors = FieldErrors()
        _ = reader.read(inputs.words, noting: &errors)
        return FormRenderer(for: visit, typed: reader.form, errors: errors).field(inputs.words.assisted(placeholder: placeholder))
    }

    static func direction(_ chosen: Programme.Direction?, _ visit: Visit) -> Field {
        FormRenderer(for: visit, typed: nil).field(
            inputs.direction, chosen, among: Programme.Direction.allCases.map { ($0, visit.tr($0.english)) },
            blank: visit.tr("Any field"))
    }

    static func municipality(_ chosen: String?, _ all: [String], _ visit: Visit) -> Field {
        FormRenderer(for: visit, typed: nil).field(
            inputs.municipality, chosen, among: all.map { ($0, $0) }, blank: visit.tr("Any municipality"))
    }

    static func within(_ chosen: Int?, _ visit: Visit) -> Field {
        FormRenderer(for: visit, typed: nil).field(
            inputs.within, chosen, among: distances.map { ($0, visit.tr("up to %@ km", $0)) }, blank: visit.tr("Any distance"))
    }

    private static func others(_ search: ProgrammeSearch, _ visit: Visit) -> [Field] {
        let form = FormRenderer(for: visit, typed: nil)
        let weekdays = (1...7).map { ($0, visit.format.weekday(number: $0)) }
        let payments = Programme.Payment.allCases.map { ($0, visit.tr($0.english)) }
        return [
            form.field(inputs.weekday, search.weekday, among: weekdays, blank: visit.tr("Any day")),
            form.field(inputs.from, search.from), form.field(inputs.until, search.until),
            form.field(inputs.payment, search.payment, among: payments, blank: visit.tr("Any payment")),
            form.field(
                inputs.hasFreePlaces, search.hasFreePlaces, among: [(true, visit.tr("Only with free places"))],
                blank: visit.tr("Full groups too")),
            form.field(
                inputs.forSpecialNeeds, search.forSpecialNeeds, among: [(true, visit.tr("Only those for children with special needs"))],
                blank: visit.tr("All programmes")),
        ]
    }
}
