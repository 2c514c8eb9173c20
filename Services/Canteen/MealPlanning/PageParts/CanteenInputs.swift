import Kernel
import Web

/// Inputs that several of the canteen's pages and forms have.
enum CanteenInputs {
    /// The day that a page shows, or that its form is about.
    static let day = Input.day("day")
    static let meal = Input.choice("meal", of: MealKind.allCases)
    /// The button that orders for this day alone, or for all that follow too.
    static let isStanding = Input.choice("until", among: [("day", false, nil), ("all", true, nil)]).or(false)

    /// Returns an input for a stored name that a page offers in a list or a hidden field.
    ///
    /// Inner spaces are preserved, since the value is compared with the stored name.
    static func offered(_ name: String, _ label: Phrase? = nil, hint: Phrase? = nil) -> Input<String> {
        Input.text(name, label, maximumLength: 500, hint: hint).or("")
    }
}

extension FieldErrors {
    /// All errors in one line, for a form that has no field beside which they could stand; nil when there is none.
    var line: String? { messages.isEmpty ? nil : Set(messages.values).sorted().joined(separator: " ") }
}
