import Foundation
import Kernel
import Web

/// One meal of a day's draft, with the table of its dishes.
struct MealInputs: Inputs {
    /// The maximum number of dishes in a meal.
    static let rows = 14
    /// The key of errors that concern the whole meal rather than one field.
    static let whole = "meal"

    let day = CanteenInputs.day
    /// The meal's key when the page was made; empty for a new meal.
    let key = CanteenInputs.offered("key")
    let drop = Input.tick("drop")
    let kind = Input.choice("kind", .tr("Meal"), of: MealKind.allCases) { .tr($0.title) }
    let ration = Input.line("ration", .tr("Ration"), maximumLength: 80).assisted(placeholder: .verbatim("1-4 классы")).or("")
    let shift = Input.line("shift", .tr("Shift"), maximumLength: 80).or("")
    let dish = DishInputs()

    /// Reads the meal from the submitted form.
    ///
    /// - Throws: `FieldErrors` with all validation errors at once.
    func meal(in reader: FormReader) throws -> DraftMeal {
        var errors: FieldErrors = FieldErrors()
        let dishes: [DraftDish] = dishes(in: reader, noting: &errors)
        let (kind, ration, shift) = try reader.read(kind, ration, shift, besides: errors)
        return DraftMeal(kind: kind, ration: ration, shift: shift, dishes: dishes)
    }

    /// Reads the table of dishes from the submitted form.
    func dishes(in reader: FormReader, noting errors: inout FieldErrors) -> [DraftDish] {
        let dishes = (0..<Self.rows).compactMap { dish.read(row: $0, in: reader, noting: &errors) }
        if dishes.isEmpty, errors.messages.isEmpty { errors[Self.whole] = reader.visit.tr("A meal has at least one dish.") }
        let beyond = Set(reader.rows(of: dish.name)).subtracting((0..<Self.rows).map { "\($0)" })
        if beyond.contains(where: { reader[dish.name.row($0)] != "" }) {
            errors[Self.whole] = reader.visit.tr("A meal has at most %@ dishes.", Self.rows)
        }
        return dishes
    }

    /// The row of the table in which each dish of the meal stands.
    func rowsOfDishes(in reader: FormReader) -> [Int] { (0..<Self.rows).filter { reader[dish.name.row($0)] != "" } }
}

/// One row of the table of dishes.
struct DishInputs: Inputs {
    let name = Input.line("dish-{row}", .tr("Dish"), maximumLength: 200).assisted(suggestions: "dishes").or("")
    let grams = Input.line("grams-{row}", .tr("Portion, g"), maximumLength: 20).or("")
    let price = Input.sum("price-{row}", .tr("Price"), in: .zero ... .mostWritten).explained(.tr("A price like 34,50.")).optional
    let kilocalories = Input.line("kcal-{row}", .tr("kcal"), maximumLength: 30).assisted(inputMode: "numeric")
        .converted(.tr("A number like 316."), read: { DraftDish.amount($0) }, written: { "\(Int($0.rounded()))" }).optional
    let nutrients = Input.line("nutrients-{row}", .tr("Proteins, fats and carbohydrates, g"), maximumLength: 100).or("")
    let recipe = Input.line("recipe-{row}", .tr("Recipe no."), maximumLength: 40).or("")
    let allergens = Input.line("allergens-{row}", .tr("Allergens"), maximumLength: FoodLabel.maximumLength).or("")
    let section = Input.line("section-{row}", .tr("Section"), maximumLength: 80).assisted(suggestions: "sections").or("")

    /// Reads the dish of one row; nil for a row without a name, so clearing name and price removes a dish.
    func read(row: Int, in reader: FormReader, noting errors: inout FieldErrors) -> DraftDish? {
        let price = price.row(row)
        let nutrients = nutrients.row(row)
        let name = reader.read(name.row(row), noting: &errors)
        let sum: Money? = reader.read(price, noting: &errors)
        if name == "" {
            if sum != nil || errors[price] != nil { errors[price] = reader.visit.tr("Which dish is it?") }
            return nil
        }
        var dish = DraftDish(
            name: name ?? "", yieldGrams: reader.read(grams.row(row), noting: &errors) ?? "", price: sum,
            kilocalories: reader.read(kilocalories.row(row), noting: &errors), recipe: reader.read(recipe.row(row), noting: &errors) ?? "",
            allergens: reader.read(allergens.row(row), noting: &errors))
        // A program that sends no section leaves it as it was.
        if reader.has(section.row(row)) { dish.section = reader.read(section.row(row), noting: &errors) }
        if let text = reader.read(nutrients, noting: &errors), !dish.take(nutrients: text) {
            errors[nutrients] = reader.visit.tr("Three numbers, like 5,2/7,1/30.")
        }
        return dish
    }
}
