import Tables

/// The columns of the kitchen's imported lists, with their keys and the titles that kitchens use.
enum MenuLists {
    /// The columns of menus by date; meal, ration, shift and date need only be written beside their first dish.
    static let menu = TableKind(
        "menu",
        [
            .init("ration", "рацион", "возрастная категория", "категория", value: .line, isBlockwise: true),
            .init("shift", "смена", value: .label, isBlockwise: true),
            .init("date", "дата", "день", value: .day, isRequired: true, isBlockwise: true),
            .init("meal", "приём пищи", "прием пищи", value: .line, isRequired: true, isBlockwise: true),
            .init("dish", "блюдо", "наименование блюда", value: .line, isRequired: true),
            .init("yield_g", "выход", "выход, г", "выход блюда", value: .line), .init("kcal", "калорийность", "ккал", value: .decimal),
            .init("protein_g", "белки", value: .decimal), .init("fat_g", "жиры", value: .decimal),
            .init("carbs_g", "углеводы", value: .decimal),
            .init("recipe_no", "№ рецептуры", "№ рец.", value: .line), .init("allergens", "аллергены", value: .line),
            .init("section", "раздел", "раздел меню", value: .line),
            .init("price_rub", "цена", "стоимость", value: .decimal, isRequired: true),
        ])
    /// The columns of a menu that describe a dish.
    static let ofDish = menu.columns.filter { !$0.isBlockwise }.map(\.key)
    static let products = TableKind(
        "products",
        [
            .init("name", "название", "наименование", "товар", value: .line, isRequired: true),
            .init("price", "цена", "стоимость", value: .decimal, isRequired: true),
            .init("group", "группа", "раздел", value: .line), .init("allergens", "аллергены", value: .line),
        ])
}
